// tests/program/node_runners_test.sh runs this folder in Vitest and in Jest.
import { test, type Sim } from "lockstep-adapter/test";
import { Office, Ticket, Version } from "@/seats";

const ticket: Ticket = { seat: 1 };

describe.each([Version.Fixed, Version.Broken])("%s", (version) => {
  afterAll(() => {});

  test("a seat is sold once", async (sim: Sim) => {
    const mail = sim.http("mail.invalid");
    sim.processes(() => new Office(version).sell(ticket), { count: 2 });
    sim.atEnd(async () => {
      expect(await mail.calls()).toHaveLength(1);
      await expect(mail.calls()).resolves.toEqual([expect.objectContaining({ number: expect.any(Number) })]);
      expect(ticket.seat).not.toBe(2);
      expect(mail.calls()).not.toEqual([]);
    });
    await sim.explore({ faults: "", maxRuns: 5 });
  });
});

describe("beside them", () => {
  beforeEach(() => new Promise((resolve) => setTimeout(resolve, 1)));
  it.each([1])("an ordinary test has hooks and timers", (delay) => new Promise((resolve) => setTimeout(resolve, delay)));
});
