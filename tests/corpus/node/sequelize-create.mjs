// https://github.com/sequelize/sequelize/pull/13482
import { test } from "lockstep-adapter/test";
import assert from "node:assert/strict";

const { Sequelize, DataTypes } = (await import(process.env.RELEASE)).default;

test("two transactions find or create one user", async (sim) => {
  const db = new Sequelize(sim.postgresUrl, { logging: false });
  const User = db.define("user", { name: { type: DataTypes.TEXT, unique: true } }, { timestamps: false });
  sim.setup(() => db.sync());
  sim.processes(async function request() {
    await db.transaction((transaction) => User.findCreateFind({ where: { name: "ada" }, transaction }));
    await db.close();
  }, { count: 2 });
  sim.atEnd(async () => assert.equal(await User.count(), 1));
  await sim.explore();
});
