// What mocks.vitest.ts and mocks.jest.ts have in common. The ordinary test shows that the runner's own mocks give the same.
import type { Sim } from "lockstep-adapter/test";
import { send } from "@/mail";
import { order } from "@/shop";

const mocker = process.env.VITEST ? vi : jest;
const expected = "7 manual mocked";
const hooks: string[] = [];

beforeEach(() => {
  hooks.push("each");
  mocker.restoreAllMocks();
  mocker.resetAllMocks();
});
beforeAll(() => void hooks.push("all"));

it("ordinary", () => {
  order();
  expect(send).toHaveBeenCalledWith(expected);
});

export async function body(sim: Sim) {
  const mail = sim.recorder();
  mocker.mocked(send).mockImplementation(mail.record);
  async function buy() {
    expect(hooks).toEqual(["all", "each"]);
    mocker.spyOn(Math, "random").mockReturnValue(process.pid);
    await sim.redis.incr("orders");
    expect(Math.random()).toBe(process.pid);
    await order();
  }
  sim.processes(buy, { count: 2 });
  sim.atEnd(async () => expect(await mail.calls()).toEqual([expected, expected]));
  await sim.explore({ faults: "", maxRuns: 3 });
}
