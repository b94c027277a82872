// The end of the glue: starts the first module from the server's answer, whatever type the server says that it has.
export default async ({ module_or_path: answer }) => {
  if (wasm) return wasm;
  if (!answer.ok) throw new Error(`${answer.url}: ${answer.status}`);
  const imports = __wbg_get_imports();
  const { instance, module } = await (answer.headers.get('content-type') === 'application/wasm'
    ? WebAssembly.instantiateStreaming(answer, imports)
    : WebAssembly.instantiate(await answer.arrayBuffer(), imports));
  return __wbg_finalize_init(instance, module);
};
