// Starts a lock file as Lockstep would, for a test that plays the simulator by hand.
"use strict";
const assert = require("node:assert/strict");
const { spawn } = require("node:child_process");
const fs = require("node:fs");
const os = require("node:os");
const path = require("node:path");
const readline = require("node:readline");

const adapter = path.join(__dirname, "..");
const header = `const { serve } = require(${JSON.stringify(adapter)}); const net = require("net");`;
const epochUs = 1_700_000_000_000_000;
const returned = (outcome, more = {}) => ({ do: "return", call: 1, outcome, ...more });

function launch(t, source, name = "lock.js", otherFiles = {}) {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), "lockstep adapter "));
  for (const [file, text] of Object.entries({ [name]: source, ...otherFiles })) {
    fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    fs.writeFileSync(path.join(folder, file), text);
  }
  const child = spawn(process.execPath, [name], { cwd: folder });
  t.after(() => {
    child.kill();
    fs.rmSync(folder, { recursive: true });
  });
  let stderr = "";
  child.stderr.on("data", (text) => (stderr += text));
  const closed = new Promise((resolve) => child.on("close", resolve));
  const lines = readline.createInterface(child.stdout)[Symbol.asyncIterator]();
  const read = async () => JSON.parse((await lines.next()).value);
  const send = (event, fields = {}, us = 0) => {
    child.stdin.write(`${JSON.stringify({ event, client: 1, monotonic_us: us, wall_us: epochUs + us, ...fields })}\n`);
    return read();
  };
  return {
    read,
    write: (text) => child.stdin.write(text),
    send,
    start: (fields) => send("start", { name: "alice", seed: 7, ttl_ms: 5000, nodes: [{ host: "n1", port: 6379 }], ...fields }),
    acquire: (fields, us) => send("acquire", { call: 1, lock: "job", ...fields }, us),
    async finish() {
      child.stdin.end();
      return { status: await closed, stderr };
    },
  };
}

/** A started client of a lock with these members, which stand on line 2 of the file. */
async function started(t, members, otherFiles) {
  const child = launch(t, `${header}\nserve((client) => ({ release() {}, ${members} }));`, "lock.js", otherFiles);
  assert.deepEqual(await child.read(), { protocol: 1, isolated: true });
  assert.deepEqual(await child.start(), { actions: [] });
  return child;
}

module.exports = { adapter, epochUs, header, launch, returned, started };
