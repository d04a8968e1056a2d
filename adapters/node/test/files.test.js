// The real file system is the oracle of a process's own files.
"use strict";
const assert = require("node:assert/strict");
const fs = require("node:fs");
const { tmpdir } = require("node:os");
const { test } = require("node:test");
const { functions, real } = require("../src/application/files/functions");
const { Overlay } = require("../src/application/files/overlay");

const paths = ["a", "b", "old", "d", "d/a", "d/old", "d/e", "d/e/a", "a/b"];
const operations = [
  (call, path, _, pick) => call("writeFile", path, pick(["é", "longer text", ""]), { flag: pick(["w", "wx", "a", "ax", "r+"]) }),
  (call, path) => call("appendFile", path, Buffer.from("+")),
  (call, path) => call("readFile", path, "latin1"),
  (call, path) => call("exists", path),
  (call, path) => call("stat", path).isDirectory() || call("stat", path, { bigint: true }).size,
  (call, path, _, pick) => Boolean(call("mkdir", path, { recursive: pick([true, false]) })),
  (call, path) => call("readdir", path, { withFileTypes: true }).map((entry) => `${entry.name} ${entry.isFile()}`).sort(),
  (call, path, other) => call("rename", path, other),
  (call, path, other) => call("stat", path).isFile() && call("copyFile", path, other),
  (call, path) => call("unlink", path),
  (call, path) => call("rmdir", path),
  (call, path) => call("exists", path) && call("rm", path, { recursive: true }),
  (call, path, _, pick) => call("truncate", path, pick([0, 2, 20])),
  (call, path, _, pick) => {
    const [file, buffer] = [call("open", path, pick(["r+", "w+", "a+"])), Buffer.alloc(8)];
    const counts = [call("write", file, "xyz", pick([null, 1, 30])), call("writev", file, [Buffer.from("1"), Buffer.from("2")])];
    return [counts, call("read", file, buffer, 1, 6, pick([null, 0])), buffer, call("fstat", file).size, call("close", file)];
  },
];

const callReal = (name, ...args) => fs[`${name}Sync`](...args);
const contents = (call, path) =>
  call("stat", path).isFile() ? call("readFile", path, "latin1") : call("readdir", path).sort().map((name) => [name, contents(call, `${path}/${name}`)]);

function play(call, root, seed) {
  const pick = (items) => items[(seed = (seed * 48271) % 2147483647) % items.length];
  const results = Array.from({ length: 40 }, () => {
    const [operation, path, other] = [operations, paths, paths].map(pick);
    try {
      return [String(operation), path, other, operation(call, `${root}/${path}`, `${root}/${other}`, pick)];
    } catch (error) {
      return [String(operation), path, other, error.code ?? error];
    }
  });
  return [...results, contents(call, root)];
}

test("random operations give the results of real files, and change none", (t) => {
  const folder = fs.mkdtempSync(`${tmpdir()}/lockstep files `);
  t.after(() => fs.rmSync(folder, { recursive: true }));
  for (let seed = 1; seed <= (process.env.LOCKSTEP_EXHAUSTIVE ? 500 : 30); seed++) {
    const [root, files] = [`${folder}/${seed}`, new Overlay(() => {})];
    fs.mkdirSync(`${root}/d`, { recursive: true });
    for (const name of ["old", "d/old"]) fs.writeFileSync(`${root}/${name}`, name);
    const before = contents(callReal, root);
    const callOwn = (name, ...args) => {
      const result = functions[name](files, ...args);
      return result === real ? callReal(name, ...args) : result;
    };
    const own = play(callOwn, root, seed);
    assert.deepEqual(contents(callReal, root), before);
    play(callReal, root, seed).forEach((result, index) => assert.deepEqual(own[index], result));
  }
});
