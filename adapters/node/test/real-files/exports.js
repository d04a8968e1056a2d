// No function of node:fs gets at the real files unnoticed in a simulated process.
"use strict";
const assert = require("node:assert/strict");
const fs = require("node:fs");

const source = "./node_modules/lockstep-adapter/src";
const uses = [];
let running;
require(`${source}/errors`).refuse = (text) => assert.fail(uses.push(text));
require(`${source}/application/process`).currentProcess = () => running;
fs.ofNewerVersion = fs.promises.ofNewerVersion = () => {};
const { Overlay } = require(`${source}/application/files/overlay`);
const { installFilePromises, installFiles } = require(`${source}/application/files/install`);
const processes = require(`${source}/process`);
installFiles();
require(`${source}/thread-pool`).installThreadPool();
installFilePromises();

const takesNoPath = /^((f[a-z]+|close|readv?|writev?)(Sync)?|Dir|Dirent|Stats|unwatchFile|_toUnixTimestamp)$/;

async function usesOf(call) {
  uses.length = 0;
  running = processes.running.process = { files: new Overlay((kind, path) => uses.push(`${kind} ${path}`)) };
  running.files.start();
  await call().catch(() => {}); // The arguments do not suit all.
  await new Promise(setImmediate);
  running = undefined;
  processes.running.process = processes.loader;
  return uses;
}

async function main() {
  const missed = [];
  for (const owner of [fs, fs.promises]) {
    for (const name of Object.keys(owner).filter((name) => typeof owner[name] === "function" && !takesNoPath.test(name))) {
      const rest = /^(appendFile|writeFile|copyFile|cp|rename)/.test(name) ? ["other"] : [];
      const call = async () => (name === "Utf8Stream" ? new fs[name]({ dest: "data/0/file" }) : await owner[name]("data/0/file", ...rest))?.on?.("error", () => {});
      if ((await usesOf(call)).length === 0) missed.push(name);
    }
  }
  assert.deepEqual(missed, []);
  assert.match(String(await usesOf(async () => fs.readdirSync("data/0", { recursive: true }))), /list [^,]*folder.inner/);
}

main();
