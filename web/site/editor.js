// The Lua editor of assignments and of "Test a lock".
import { create, element } from "./page.js";

const SCRIPT_BYTES_MAX = 128 << 10;

/** @param {() => unknown} check for Ctrl+Enter */
export const createEditor = (check) =>
  CodeMirror(element("editor"), {
    mode: "lua",
    lineNumbers: true,
    lineWrapping: true,
    .../** @type {object} */ ({ matchBrackets: true }), // an addon's option
    screenReaderLabel: "Your lock, in Lua",
    // Tab leaves the editor, so that it is no keyboard trap.
    extraKeys: { Tab: false, "Shift-Tab": false, "Ctrl-Enter": () => void check(), "Cmd-Enter": () => void check() },
  });

/** Marks the first line that the message names, and unmarks the others. @param {CodeMirror.Editor} editor @param {string} message */
export function markLine(editor, message) {
  editor.eachLine((line) => void editor.removeLineClass(line, "background"));
  const line = Number(/lock\.lua:(\d+)/.exec(message)?.[1]);
  if (line <= editor.lineCount()) editor.addLineClass(line - 1, "background", "error-line");
}

/** @param {string} script @param {string} name */
export function downloadScript(script, name) {
  const href = URL.createObjectURL(new Blob([script]));
  create("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** UTF-8, UTF-16 with a byte order mark, or else Latin-1, as `lockstep grade` reads it. @param {Uint8Array} bytes */
function decoded(bytes) {
  const encoding = bytes[0] === 0xff && bytes[1] === 0xfe ? "utf-16le" : bytes[0] === 0xfe && bytes[1] === 0xff ? "utf-16be" : "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("latin1").decode(bytes);
  }
}

/** Connects the button "open". @param {(script: string, notice: string) => void} take @param {(notice: string) => void} refuse */
export function connectOpening(take, refuse) {
  const chooser = /** @type {HTMLInputElement} */ (element("file"));
  element("open").onclick = () => chooser.click();
  chooser.onchange = async () => {
    const file = chooser.files?.[0];
    if (!file) return;
    const script = file.size > 2 * SCRIPT_BYTES_MAX ? "\0" : decoded(new Uint8Array(await file.arrayBuffer()));
    if (script.includes("\0")) refuse(`${file.name} is no Lua script of at most 128 kB.`);
    else take(script, `Opened ${file.name}.`);
    chooser.value = "";
  };
}
