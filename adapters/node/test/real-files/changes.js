// Seeded changes of the files under data/. As a program, it creates those files.
"use strict";
const fs = require("node:fs");
const { promisify } = require("node:util");

const seeds = Array.from({ length: Number(process.env.LOCKSTEP_SEEDS) }, (_, index) => index + 1);
const existing = ["a", "d/a", "d/b"];

/** @type {((name: string, ...args: unknown[]) => Promise<any>)[]} */
const styles = [async (name, ...args) => fs[`${name}Sync`](...args), (name, ...args) => fs.promises[name](...args), (name, ...args) => promisify(fs[name])(...args)];

/** @type {((call: (typeof styles)[0], path: string, other: string) => Promise<unknown>)[]} */
const destructive = [
  (call, path) => call("writeFile", path, "new"),
  (call, path) => call("unlink", path),
  (call, path) => call("rm", path.replace(/\/d\/.$/, "/d"), { recursive: true }),
  (call, path) => call("truncate", path, 1),
  (call, path) => call("chmod", path, 0o700),
  (call, path, other) => call("rename", path, other),
  (call, path, other) => call("copyFile", path, other),
  (_, path) => new Promise((resolve, reject) => fs.createWriteStream(path).on("error", reject).on("close", resolve).end("streamed")),
  (_, path) => fs.promises.open(path, "w").then((file) => file.writeFile("handled").finally(() => file.close())),
  async (_, path) => {
    const descriptor = fs.openSync(path, "r");
    fs.fchmodSync(descriptor, 0o750);
    fs.closeSync(descriptor);
  },
];
/** @type {typeof destructive} */
const all = [...destructive, (call, path) => call("appendFile", path, "+"), (call, path) => call("mkdir", path)];

/** @type {(area: string, moment: number, operations?: typeof all, names?: string[]) => Promise<void>} */
async function change(area, moment, operations = all, names = [...existing, "b", "d", "f", "f/a"]) {
  for (const seed of seeds) {
    let state = seed * 7919 + moment;
    const pick = (items) => items[(state = (state * 48271) % 2147483647) % items.length];
    const path = () => `data/${area}/${seed}/${pick(names)}`;
    for (let step = 0; step < 6; step++) await pick(operations)(pick(styles), path(), path()).catch((error) => error.code ?? Promise.reject(error));
  }
}

/** @param {string} area */
const destroy = (area) => change(area, 0, destructive, existing);

/** @type {(name: string, how?: string) => void} */
function setAside(name, how = "renameSync") {
  fs[how](`data/${name}.ini`, `data/${name}.saved`);
  fs.writeFileSync(`data/${name}.ini`, "for tests");
}

/** @param {string} name */
const putBack = (name) => fs.renameSync(`data/${name}.saved`, `data/${name}.ini`);

if (require.main === module) {
  for (const top of ["hooks", "process", "served"].flatMap((area) => seeds.map((seed) => `data/${area}/${seed}`))) {
    fs.mkdirSync(`${top}/d`, { recursive: true });
    for (const name of existing) fs.writeFileSync(`${top}/${name}`, `first ${name}`);
  }
  for (const name of ["early", "moved", "copied"]) fs.writeFileSync(`data/${name}.ini`, "mine");
}

module.exports = { change, destroy, putBack, setAside };
