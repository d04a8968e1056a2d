// The test file as inspection runs evaluate it. All other runs keep its text, which messages quote and debuggers show.
"use strict";
const { Source } = require("../sources");
const { lineAt } = require("./frames");
const { addProbes } = require("./probes");

class ProbedFile extends Source {
  /** @type {import("./probes").Site[]} */
  sites = [];
  #original = "";

  /** @param {string} original */
  instrument = (original) => {
    const { code, sites } = addProbes(original);
    void Source.of(this.file).compiled; // wrappers.js reads its code.
    this.#original = original;
    this.sites = sites;
    return code;
  };

  /** @param {import("./probes").Site} site */
  lineOf({ start }) {
    const lines = this.#original.slice(0, start).split("\n");
    return lineAt(this.file, lines.length, lines[lines.length - 1].length + 1);
  }
}

module.exports = { ProbedFile };
