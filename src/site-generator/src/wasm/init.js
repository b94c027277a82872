// Replaces the init functions in wasm-bindgen's glue. It instantiates the main module, whatever its content type is.
export default async ({ module_or_path: response }) => {
  if (wasm) return wasm;
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
  const imports = __wbg_get_imports();
  const { instance, module } = await (response.headers.get('content-type') === 'application/wasm'
    ? WebAssembly.instantiateStreaming(response, imports)
    : WebAssembly.instantiate(await response.arrayBuffer(), imports));
  return __wbg_finalize_init(instance, module);
};
