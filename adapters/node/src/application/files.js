// A file would outlast its run, so processes may only read.
"use strict";
const fs = require("node:fs");
const { forbid } = require("../guards");
const { currentProcess } = require("./process");

const changes = "writeFile|appendFile|copyFile|cp|mkdir|mkdtemp|rename|rm|rmdir|unlink|link|symlink|truncate|l?chmod|l?chown|l?utimes";
const { O_CREAT, O_RDWR, O_TRUNC, O_WRONLY } = fs.constants;

/** @param {unknown} flags */
const opensToWrite = (flags) =>
  typeof flags === "number" ? Boolean(flags & (O_CREAT | O_RDWR | O_TRUNC | O_WRONLY)) : typeof flags === "string" && /[wa+]/.test(flags);

/** tsx tidies its cache in the background. */
const isOutsideProcess = () => !currentProcess() || /node_modules.tsx\b/.test(new Error().stack ?? "");

function installFileGuards() {
  const reason = "writing a file is not allowed (%s): it would outlast the run. For such an effect, use sim.recorder()";
  for (const owner of [fs, fs.promises]) {
    forbid(owner, new RegExp(`^(${changes}|createWriteStream)(Sync)?$`), reason, (file) => file === 2 || isOutsideProcess());
    forbid(owner, /^open(Sync)?$/, reason, (_, flags) => !opensToWrite(flags) || isOutsideProcess());
  }
  // Some loggers write to descriptor 1, which carries the protocol.
  for (const name of Object.keys(fs).filter((name) => /^(writev?|writeFile|appendFile)(Sync)?$/.test(name))) {
    const original = Reflect.get(fs, name);
    Reflect.set(fs, name, (/** @type {unknown} */ file, /** @type {unknown[]} */ ...rest) => original(file === 1 ? 2 : file, ...rest));
  }
}

module.exports = { installFileGuards };
