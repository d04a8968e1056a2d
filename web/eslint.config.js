import js from "@eslint/js";
import globals from "globals";

/** What Emscripten defines for its libraries; emscripten.d.ts has the types. */
const emscripten =
  "addToLibrary slices nextSlice suspendTask stackSave stackRestore wasmTable GL GLctx Module UTF8ToString";

export default [
  js.configs.recommended,
  { rules: { eqeqeq: "error", "no-var": "error", "prefer-const": "error" } },
  { files: ["site/*.js"], languageOptions: { globals: { ...globals.browser, CodeMirror: "readonly" } } },
  { files: ["*.js"], languageOptions: { globals: globals.node } },
  // The functions that are passed to a page run in the browser.
  {
    files: ["test/*.js"],
    languageOptions: { globals: { ...globals.node, ...globals.browser, lockstep: "readonly" } },
  },
  {
    files: ["imports.js"],
    languageOptions: { globals: Object.fromEntries(emscripten.split(" ").map((name) => [name, "readonly"])) },
  },
];
