// None of these may pass. Those with the option `exhaustive` may be skipped.
import { test } from "lockstep-adapter/test";

const mocker = process.env.VITEST ? vi : jest;
const exhaustive = { skip: !process.env.LOCKSTEP_EXHAUSTIVE };
const once = { faults: "", maxRuns: 2 };

describe("with a hook", () => {
  test("a hook", async (sim) => {
    sim.processes(() => sim.redis.get("a"));
    await sim.explore(once);
  });
  afterEach(() => expect(1).toBe(1));
});

test("fake timers", exhaustive, async (sim) => {
  sim.processes(() => mocker.useFakeTimers());
  await sim.explore(once);
});

test("a mock that the check reads", exhaustive, async (sim) => {
  const send = mocker.fn();
  sim.processes(() => send());
  sim.atEnd(() => expect(send).not.toHaveBeenCalled());
  await sim.explore(once);
});

test("a caught assertion", exhaustive, async (sim) => {
  sim.processes(() => sim.redis.incr("a").then((count: number) => expect(count).toBe(77)).catch(() => {}));
  await sim.explore(once);
});

test("a snapshot", exhaustive, async (sim) => {
  sim.processes(() => expect(1).toMatchSnapshot());
  await sim.explore(once);
});

test("a command in the body", (sim) => sim.redis.set("a", 1));

test("SQL in the body", (sim) => new (require("pg").Pool)({ connectionString: sim.postgresUrl }).query("SELECT 1"));

for (const when of ["early", "late"]) test(`pg-native, loaded ${when}`, () => new (require(`./${when}-libpq.node`).PQ)().$connectSync());

test("a diff", async (sim) => {
  sim.processes(() => expect([{ seat: 1 }]).toEqual([{ seat: 2 }]));
  await sim.explore(once);
});
