// Warns of private files that several processes use under one name.
"use strict";
const { shorten } = require("../frames");

/**
 * After a search: what may go otherwise if the processes share a disk.
 * @type {(uses: import("./uses").Use[], hasFailed: boolean) => {at: string, message: string}[]}
 */
function doubtsAbout(uses, hasFailed) {
  const writes = uses.filter(({ kind, process }) => /write|append|folder/.test(kind) && process !== "sim.setup()");
  const doubts = new Map();
  for (const { kind, path, process, at } of uses.filter((use) => use.kind === "reread" || (hasFailed && use.kind === "folder"))) {
    const other = writes.find((use) => use.path === path && use.process !== process);
    if (!other || doubts.has(at)) continue;
    const message =
      kind === "folder"
        ? `each create the folder ${shorten(path)}, since neither sees the other's. That may matter here.`
        : `each write ${shorten(path)}, which is read again. Here each has its own copy, so a race on that file is not tested. ` +
          "Use fs.mkdtemp(), or add the comment `lockstep: ignore`.";
    doubts.set(at, { at, message: `${[process, other.process].sort().join(" and ")} ${message}` });
  }
  return [...doubts.values()];
}

module.exports = { doubtsAbout };
