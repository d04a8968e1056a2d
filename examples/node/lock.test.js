// Run with `node --test lock.test.js`. It fails, since plain-del.js deletes a key that another client may hold.
const assert = require("node:assert");
const { spawnSync } = require("node:child_process");
const { test } = require("node:test");

test("no pause shows a mistake of the lock", () => {
  const search = "explore short-job.json --faults pause --max-faults 1 --own-only --first --require-complete 1".split(" ");
  const { error, status, stdout, stderr } = spawnSync("lockstep", [...search, "--lock-command", "node plain-del.js"], {
    cwd: __dirname,
  });
  assert.ifError(error);
  assert.ok(status === 0, `${stdout}${stderr}`);
});
