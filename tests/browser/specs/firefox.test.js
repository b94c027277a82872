import { launchFirefox } from '../lib/firefox.js';
import { keepsThePlace } from '../lib/keeps-the-place.js';
import { takesTheMainPath } from '../lib/main-path.js';

takesTheMainPath('Firefox', launchFirefox);
keepsThePlace('Firefox', launchFirefox);
