// Makes WASM smaller, each file in its place: node -e "this text" <Binaryen's index.js> <files>.
// It calls Binaryen's library, because its program, `wasm-opt`, would be compiled again for each of the many files.
import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

const [, library, ...files] = process.argv;
const { default: binaryen } = await import(pathToFileURL(library));

// What the program does for `-Oz`.
binaryen.setOptimizeLevel(2);
binaryen.setShrinkLevel(2);
binaryen.setDebugInfo(false);
binaryen.setGenerateStackIR(true);
binaryen.setOptimizeStackIR(true);
// Nothing of ours lies in the first kilobyte of memory: that is the end of the stack.
binaryen.setLowMemoryUnused(true);
// These are tuned for the compressed size. Large functions stay apart, because they resemble each other, which saves 5 %.
// Tiny ones are inlined, because a call's index doesn't compress.
binaryen.setOneCallerInlineMaxSize(20);
binaryen.setAlwaysInlineMaxSize(4);
binaryen.addPassToSkip('local-cse');
binaryen.addPassToSkip('merge-similar-functions');
// What Rust takes for granted. A part of a module does not say it of itself.
const { BulkMemory, BulkMemoryOpt, Multivalue, MutableGlobals, NontrappingFPToInt, ReferenceTypes, SignExt } = binaryen.Features;

for (const file of files) {
  const module = binaryen.readBinary(readFileSync(file));
  module.setFeatures(BulkMemory | BulkMemoryOpt | Multivalue | MutableGlobals | NontrappingFPToInt | ReferenceTypes | SignExt);
  module.optimize();
  // Rebuilding the control flow saves another 0.5 %, and doing so again 0.2 %.
  for (let round = 0; round < 2; round += 1) {
    module.runPasses(['flatten', 'rereloop']);
    module.optimize();
    module.runPasses(['gufa-optimizing']);
    module.optimize();
  }
  module.runPasses(['strip-debug', 'strip-producers', 'strip-target-features']);
  writeFileSync(file, module.emitBinary());
  module.dispose();
}
