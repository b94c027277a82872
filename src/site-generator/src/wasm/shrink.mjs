// Shrinks WASM files in place: node --input-type=module --eval THIS_SCRIPT BINARYEN_INDEX_JS FILE...
// It calls Binaryen's library, because Node would compile `wasm-opt` again for each file.
import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

const [, library, ...files] = process.argv;
const { default: binaryen } = await import(pathToFileURL(library));

// The equivalent of `wasm-opt -Oz`.
binaryen.setOptimizeLevel(2);
binaryen.setShrinkLevel(2);
binaryen.setDebugInfo(false);
binaryen.setGenerateStackIR(true);
binaryen.setOptimizeStackIR(true);
// The first kilobyte of memory is the far end of the stack, so it holds no data.
binaryen.setLowMemoryUnused(true);
// Without inlining, the WASM is larger but compresses to 5% less, because its functions resemble each other.
binaryen.setOneCallerInlineMaxSize(0);
binaryen.addPassToSkip('local-cse');
// The features that Rust enables by default. Split modules don't declare them.
const { BulkMemory, BulkMemoryOpt, Multivalue, MutableGlobals, NontrappingFPToInt, ReferenceTypes, SignExt } = binaryen.Features;

for (const file of files) {
  const module = binaryen.readBinary(readFileSync(file));
  module.setFeatures(BulkMemory | BulkMemoryOpt | Multivalue | MutableGlobals | NontrappingFPToInt | ReferenceTypes | SignExt);
  module.optimize();   // a second round would save only 0.15 %
  module.runPasses(['strip-debug', 'strip-producers']);
  writeFileSync(file, module.emitBinary());
  module.dispose();
}
