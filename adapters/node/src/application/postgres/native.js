// A native driver opens its own sockets, which would lead to a real database.
"use strict";

const drivers = [
  { name: "PQ", methods: ["$connect", "$connectSync"], advice: "pg-native is not simulated: use pg" },
  { name: "QueryEngine", methods: ["connect"], advice: 'Prisma\'s native engine is not simulated: use @prisma/adapter-pg with engineType = "client"' },
];

/** @param {(advice: string) => void} onConnect may throw */
function guardNativeDrivers(onConnect) {
  const { dlopen } = process;
  process.dlopen = (...args) => {
    dlopen.apply(process, args);
    const { exports } = /** @type {{exports: any}} */ (args[0]);
    for (const { name, methods, advice } of drivers) {
      const prototype = exports?.[name]?.prototype;
      for (const method of methods.filter((method) => prototype?.[method])) {
        const guarded = new Proxy(prototype[method], {
          apply(connect, self, given) {
            onConnect(advice);
            return connect.apply(self, given);
          },
        });
        if (!Reflect.set(prototype, method, guarded)) onConnect(advice);
      }
    }
  };
}

module.exports = { guardNativeDrivers };
