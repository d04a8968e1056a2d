// The functions of viz/web/browser.hpp, as an Emscripten library. Those that need the page call web/site/viewer.js.
// Emscripten copies each function's text, and cannot parse a comment among its parameters.
addToLibrary({
  $slices: {
    idleStack: 0,
    /** @type {(() => void)[]} */
    waiting: [],
    /** @type {MessagePort | null} */
    port: null,
  },

  // Unlike a timer, a message is not delayed, and unlike a promise it lets the browser draw and handle input first.
  $nextSlice__deps: ["$slices"],
  $nextSlice: () => {
    if (slices.port === null) {
      const channel = new MessageChannel();
      channel.port1.onmessage = () => slices.waiting.shift()?.();
      slices.port = channel.port2;
    }
    slices.port.postMessage(null);
    return new Promise((resolve) => slices.waiting.push(() => resolve(undefined)));
  },

  // Whenever JavaScript runs, the stack pointer is that of the idle main stack.
  browser_start_task__deps: ["$slices", "$nextSlice", "$stackSave", "$stackRestore", "$wasmTable"],
  /** @param {number} entry @param {number} task @param {number} top */
  browser_start_task: async (entry, task, top) => {
    await nextSlice();
    const run = wasmTable.get(entry);
    slices.idleStack = stackSave();
    stackRestore(top);
    await (WebAssembly.promising ? WebAssembly.promising(run) : run)(task);
    stackRestore(slices.idleStack);
  },

  $suspendTask__deps: ["$slices", "$nextSlice", "$stackSave", "$stackRestore"],
  $suspendTask: async () => {
    const own = stackSave();
    stackRestore(slices.idleStack);
    await nextSlice();
    stackRestore(own);
  },
  browser_suspend_task__deps: ["$suspendTask"],
  browser_suspend_task: "=WebAssembly.Suspending ? new WebAssembly.Suspending(suspendTask) : () => {}",

  browser_open_canvas__deps: ["$GL"],
  browser_open_canvas: () => {
    const context = GL.createContext(Module.canvas, { majorVersion: 2, alpha: false, antialias: false, depth: false });
    return context !== 0 && GL.makeContextCurrent(context);
  },
  /** @param {number} red @param {number} green @param {number} blue */
  browser_clear_canvas: (red, green, blue) => {
    GLctx.clearColor(red / 255, green / 255, blue / 255, 1);
    GLctx.clear(GLctx.COLOR_BUFFER_BIT);
  },

  browser_copy__deps: ["$UTF8ToString"],
  /** @param {number} text */
  browser_copy: (text) => Module.onCopy(UTF8ToString(text)),
  browser_download__deps: ["$UTF8ToString"],
  /** @param {number} path */
  browser_download: (path) => Module.onSaved(UTF8ToString(path)),
  /** @param {number} runs */
  browser_report_runs: (runs) => Module.onRuns(runs),
});
