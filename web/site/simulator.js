// The compiled program, for pages and workers that need neither its fonts nor its catalogue.

/** @param {import("./program").ProgramOptions} options @returns {Promise<import("./program").Program>} */
export async function loadSimulator(options = {}) {
  const { default: createProgram } = await import(new URL("lockstep.js", import.meta.url).href);
  return createProgram({ getPreloadedPackage: (/** @type {string} */ _, /** @type {number} */ size) => new ArrayBuffer(size), ...options });
}
