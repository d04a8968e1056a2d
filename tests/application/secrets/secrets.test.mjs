// This fails on purpose, like test_secrets.py.
import assert from "node:assert";
import { test } from "lockstep-adapter/test";

const hidden = (name) => `QZQZ-${name}-0123456789-QZQZ`;

test("node", async (sim) => {
  const bank = sim.http("bank.example", () => Response.json({ accessToken: hidden("response") }, { headers: { "set-cookie": `id=${hidden("set")}; Path=/` } }));
  const headers = { authorization: `Bearer ${hidden("header")}`, cookie: `a=b; id=${hidden("cookie")}`, "x-api-key": hidden("key") };
  const body = JSON.stringify({ clientSecret: hidden("body") });
  sim.processes(() => fetch(`https://bank.example/charges?key=${hidden("query")}`, { method: "POST", headers, body }));
  sim.atEnd(async () => {
    const [call] = await bank.calls();
    assert.deepStrictEqual([call.headers["x-api-key"], hidden("set"), hidden("cookie"), call], []);
  });
  await sim.explore({ faults: "" });
});
