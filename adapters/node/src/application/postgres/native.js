// A native driver opens its own sockets, which would lead to a real database.
"use strict";
const Module = require("node:module");
const { runInThisContext } = require("node:vm");

/** A hook may have connected already. */
const statements = ["$exec", "$execParams", "$execPrepared", "$sendQuery", "$sendQueryParams", "$sendQueryPrepared"];
const drivers = [
  { name: "PQ", methods: ["$connect", "$connectSync", ...statements], advice: "pg-native is not simulated: use pg" },
  { name: "QueryEngine", methods: ["connect", "query", "startTransaction"], advice: 'Prisma\'s native engine is not simulated: use @prisma/adapter-pg with engineType = "client"' },
];

/** @type {(addon: any, onUse: (advice: string) => void) => void} */
function guard({ exports }, onUse) {
  for (const { name, methods, advice } of drivers) {
    const prototype = exports?.[name]?.prototype;
    for (const method of methods.filter((method) => prototype?.[method])) {
      const guarded = new Proxy(prototype[method], {
        apply(original, self, given) {
          onUse(advice);
          return original.apply(self, given);
        },
      });
      if (!Reflect.set(prototype, method, guarded)) onUse(advice);
    }
  }
}

/** @param {(advice: string) => void} onUse may throw */
function guardNativeDrivers(onUse) {
  // Jest gives a test file a copy of `process`, but loads addons with the real one, once for all files.
  for (const owner of new Set([process, runInThisContext("process")])) {
    const { dlopen } = owner;
    owner.dlopen = (/** @type {unknown[]} */ ...args) => {
      dlopen.apply(owner, args);
      guard(args[0], onUse);
    };
  }
  for (const [file, addon] of Object.entries(Reflect.get(Module, "_cache"))) if (file.endsWith(".node")) guard(addon, onUse);
}

/** @param {any} addon */
const isGuarded = ({ exports }) => drivers.some(({ name }) => exports?.[name]?.prototype);

module.exports = { guardNativeDrivers, isGuarded };
