// The tests in this folder need the program and Redis clients. tests/program/node_application_test.sh runs them.
"use strict";
const assert = require("node:assert/strict");
const { readFileSync } = require("node:fs");
const { basename } = require("node:path");

const races = { faults: "" };
const exhaustive = { skip: !process.env.LOCKSTEP_EXHAUSTIVE };

/** "file:line" of the line that ends with this comment. */
function marked(file, mark) {
  const index = readFileSync(file, "utf8").split("\n").findIndex((line) => line.endsWith(`// ${mark}`));
  assert.notEqual(index, -1);
  return `${basename(file)}:${index + 1}`;
}

const endsWith = (outcome) => (search, ...texts) =>
  assert.rejects(search, ({ result, message }) => {
    assert.equal(result?.outcome, outcome, message);
    for (const text of texts) assert.ok(message.replace(/\s+/g, " ").includes(text), `expected "${text}" in:\n${message}`);
    return true;
  });

class Bank {
  paid = new Set();

  pay(order) {
    this.paid.add(order);
  }

  count() {
    return this.paid.size;
  }
}

class BankApi {
  paths = [];

  async handle({ path }) {
    this.paths.push(await path);
  }
}

module.exports = { Bank, BankApi, exhaustive, fails: endsWith("failed"), isRefused: endsWith("error"), marked, races };
