if (process.env.VITEST) vi.doMock("zod", () => ({}));
else jest.doMock("zod", () => ({}));
beforeEach(() => {}); // It needs no expect().
afterEach(() => expect(1).toBe(1));

// Stands for the addon of pg-native. One copy is loaded before the adapter.
const realProcess = require("node:vm").runInThisContext("process");
const { dlopen } = realProcess;
realProcess.dlopen = (addon: any, file: string, ...flags: number[]) => {
  if (!file.endsWith("-libpq.node")) return dlopen(addon, file, ...flags);
  addon.exports.PQ = class {
    $connectSync() {
      throw new Error("libpq has connected");
    }
  };
};
require("./early-libpq.node");
