// Loads the compiled program, and shows how far that has come in the page's element with `data-loading`.

/** @param {string[]} files @param {(text: string) => void} [onLoading] @returns {Promise<ArrayBuffer[]>} */
async function download(files, onLoading) {
  const shown = globalThis.document?.querySelector("[data-loading]");
  const responses = await Promise.all(files.map((file) => fetch(new URL(file, import.meta.url))));
  // The length of a compressed file says nothing about the bytes that arrive.
  const total = responses.reduce((sum, { headers }) => sum + (headers.has("Content-Encoding") ? NaN : Number(headers.get("Content-Length") ?? NaN)), 0);
  const megabytes = (/** @type {number} */ bytes) => (bytes / 1e6).toFixed(1);
  let received = 0;
  if (shown) shown.ariaBusy = "true";
  try {
    return await Promise.all(
      responses.map((response) => {
        if (!response.ok || !response.body) throw new Error(`cannot load ${response.url}`);
        const counter = new TransformStream({
          transform(chunk, output) {
            received += chunk.length;
            const text = `Loading the simulator: ${megabytes(received)}${total ? ` of ${megabytes(total)}` : ""} MB`;
            if (shown?.ariaBusy === "true") shown.textContent = text;
            onLoading?.(text);
            output.enqueue(chunk);
          },
        });
        return new Response(response.body.pipeThrough(counter)).arrayBuffer();
      }),
    );
  } finally {
    if (shown) shown.ariaBusy = "false";
  }
}

/**
 * Only a program with a canvas needs its fonts and its catalogue.
 * @param {import("./program").ProgramOptions} options
 * @param {(text: string) => void} [onLoading] for a worker, which has no page
 * @returns {Promise<import("./program").Program>}
 */
export async function loadSimulator(options = {}, onLoading) {
  const [{ default: createProgram }, [wasmBinary, data]] = await Promise.all([
    import(new URL("lockstep.js", import.meta.url).href),
    download(options.canvas ? ["lockstep.wasm", "lockstep.data"] : ["lockstep.wasm"], onLoading),
  ]);
  return createProgram({ wasmBinary, getPreloadedPackage: (/** @type {string} */ _, /** @type {number} */ size) => data ?? new ArrayBuffer(size), ...options });
}
