// Makes WASM smaller, each file in its place: node -e "this text" <Binaryen's index.js> <files>.
//
// It calls Binaryen's library and not its program, `wasm-opt`, which takes a second to start for each of the many
// files.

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
// Functions that stay apart make the WASM larger, and 5 % smaller once it is compressed: they resemble each other.
binaryen.setOneCallerInlineMaxSize(0);
binaryen.addPassToSkip('local-cse');
// What Rust takes for granted. A part of a module does not say it of itself.
const { BulkMemory, BulkMemoryOpt, Multivalue, MutableGlobals, NontrappingFPToInt, ReferenceTypes, SignExt } = binaryen.Features;
const features = BulkMemory | BulkMemoryOpt | Multivalue | MutableGlobals | NontrappingFPToInt | ReferenceTypes | SignExt;

/** What `work` gives for the module that has these bytes. */
function parsed(bytes, work) {
  const module = binaryen.readBinary(bytes);
  module.setFeatures(features);
  const result = work(module);
  module.dispose();
  return result;
}

/** Optimized until a round saves less than half a percent. */
function optimized(bytes) {
  for (;;) {
    const smaller = parsed(bytes, (module) => {
      module.optimize();
      module.runPasses(['strip-debug', 'strip-producers']);
      return module.emitBinary();
    });
    if (smaller.length >= bytes.length * 0.995) return smaller;
    bytes = smaller;
  }
}

// A number in WASM: seven bits a byte, the lowest first (LEB128).
function read(bytes, at) {
  let number = 0;
  for (let shift = 0; ; shift += 7) {
    const byte = bytes[at++];
    number |= (byte & 127) << shift;
    if (byte < 128) return [number, at];
  }
}
const written = (number) => (number < 128 ? [number] : [number & 127 | 128, ...written(number >>> 7)]);

const CODE = 10;
/** The code of each function that a module defines. */
function functions(bytes) {
  for (let at = 8, id, length; at < bytes.length; at += length) {
    id = bytes[at];
    [length, at] = read(bytes, at + 1);
    if (id !== CODE) continue;
    let [count, next] = read(bytes, at);
    return Array.from({ length: count }, () => {
      const [size, start] = read(bytes, next);
      next = start + size;
      return bytes.subarray(start, next);
    });
  }
  return [];
}

/**
 * An order in which each function follows one that it resembles: it has the most runs of four bytes in common with those
 * just before it, for its length. What is compressed finds its like nearby then, and is 3 % smaller.
 */
function byLikeness(functions) {
  const runs = functions.map((code) => {
    const view = new DataView(code.buffer, code.byteOffset, code.length);
    return new Set(Array.from({ length: Math.max(0, code.length - 3) }, (_, at) => view.getInt32(at)));
  });
  const having = new Map();
  for (const [nth, own] of runs.entries()) {
    for (const run of own) (having.get(run) ?? having.set(run, []).get(run)).push(nth);
  }
  const left = new Set(functions.keys());
  const common = new Float64Array(functions.length);
  const order = [];
  for (let next = 0; left.size > 0;) {
    order.push(next);
    left.delete(next);
    for (const nth of left) common[nth] *= 0.7;
    for (const run of runs[next]) for (const nth of having.get(run)) common[nth] += 1;
    let most = -1;
    const last = runs[next].size;
    for (const nth of left) {
      const likeness = common[nth] / (1 + last + runs[nth].size - Math.min(common[nth], runs[nth].size));
      if (likeness > most) [most, next] = [likeness, nth];
    }
  }
  return order;
}

/** The same module with its functions in that order: Binaryen sorts them by name, so they are given names that it sorts so. */
function sorted(bytes) {
  const order = byLikeness(functions(bytes));
  const imported = parsed(bytes, (module) => module.getNumFunctions()) - order.length;
  const names = order.map((nth, place) => [imported + nth, String(place).padStart(6, '0')]).sort(([a], [b]) => a - b);
  const text = (string) => [...written(string.length), ...Buffer.from(string)];
  const map = [...written(names.length), ...names.flatMap(([index, name]) => [...written(index), ...text(name)])];
  const section = [...text('name'), 1, ...written(map.length), ...map];
  const named = Buffer.concat([bytes, Buffer.from([0, ...written(section.length), ...section])]);
  return parsed(named, (module) => {
    module.runPasses(['reorder-functions-by-name', 'strip-debug']);
    return module.emitBinary();
  });
}

for (const file of files) writeFileSync(file, sorted(optimized(readFileSync(file))));
