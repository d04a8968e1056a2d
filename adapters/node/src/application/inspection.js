// Follows the probes of a final check, and reports each assertion: its values, and whether it reads anything simulated.
// An expression reads if the process talks to the simulator while it is evaluated, or if it uses a variable that was set by one
// that read. In doubt it does, so that a warning is rarely wrong.
"use strict";
const { types } = require("node:util");
const { abridged, render } = require("./rendering");

/** @typedef {import("./bindings").Binding} Binding */
/** @typedef {import("./probes").Site} Site */
/** @typedef {{site: Site, values: string, reads: boolean, lacksAwait?: boolean}} Observed */
/**
 * One evaluation of a site, with the counts at its start.
 * @typedef {{site: Site, reads: number, operands: number, claims: number, given: string[], lacksAwait?: boolean, assertion?: Observed}} Span
 */

class Inspection {
  /** @type {Observed[]} */
  #assertions = [];
  /** @type {Observed[]} the conjuncts of returned values that are being computed */
  #claims = [];
  /** @type {{claims: Observed[], span?: Span}} the last returned value */
  #returned = { claims: [] };
  /** @type {string[]} of the comparisons in the expressions that are being evaluated */
  #operands = [];
  /** @type {Map<Binding, string[]>} the operands that a boolean variable comes from */
  #compared = new Map();
  /** @type {Span[]} the latest of each site */
  #spans = [];
  /** Whether the arguments of the call that is beginning have read. Those of a callback are taken to. */
  #passesRead = true;
  #readsOfVariables = 0;
  /** @type {Set<Binding>} */
  #haveRead = new Set();
  #sites;
  #process;

  /**
   * @param {Site[]} sites
   * @param {{exchanges: number}} process
   */
  constructor(sites, process) {
    this.#sites = sites;
    this.#process = process;
  }

  get #reads() {
    return this.#process.exchanges + this.#readsOfVariables;
  }

  /** @param {Span} span */
  #hasRead({ site, reads }) {
    if (site.isSimulated || site.uses.some((binding) => this.#haveRead.has(binding))) this.#readsOfVariables++;
    return this.#reads > reads;
  }

  /**
   * Any other value than a boolean speaks for itself, and may come from a cache that compares differently in each process.
   * @type {(span: Span, values: unknown[]) => string[]}
   */
  #takeOperands({ site, operands }, values) {
    const own = this.#operands.splice(operands);
    if (!values.some((value) => typeof value === "boolean" || types.isPromise(value))) return [];
    return [...own, ...site.uses.flatMap((binding) => this.#compared.get(binding) ?? [])];
  }

  /** @param {number} index */
  open(index) {
    const site = this.#sites[index];
    return (this.#spans[index] = { site, reads: this.#reads, operands: this.#operands.length, claims: this.#claims.length, given: [] });
  }

  /** @type {<T>(span: Span, value: T) => T} */
  close(span, value) {
    const { site, assertion } = span;
    const reads = this.#hasRead(span);
    if (reads) for (const binding of site.changes) this.#haveRead.add(binding);
    this.#passesRead = true;
    if (site.kind === "call") return value;
    const operands = this.#takeOperands(span, [value]);
    switch (site.kind) {
      case "statement":
        for (const binding of site.changes) this.#compared.set(binding, operands.length > 0 ? [abridged(operands.join(", "))] : []);
        break;
      case "return":
        this.#returned = { claims: this.#claims.splice(span.claims), span: types.isPromise(value) ? span : undefined };
        this.#operands.push(...new Set(operands));
        break;
      case "returned claim":
        this.#operands.push(...operands);
        this.#claims.push({ site, values: textOf([String(Boolean(value))], operands), reads });
        break;
      case "claim":
        this.#assertions.push({ site, values: textOf([String(Boolean(value))], operands), reads, lacksAwait: types.isPromise(value) });
        break;
      case "assertion": {
        const update = () => assertion && (assertion.reads ||= this.#hasRead(span));
        update();
        if (types.isPromise(value)) value.then(update, update);
      }
    }
    return value;
  }

  /** @param {number} index of a function that is called */
  enter(index) {
    if (this.#passesRead) for (const binding of this.#sites[index].changes) this.#haveRead.add(binding);
  }

  /** @type {<T>(value: T) => T} */
  operand(value) {
    this.#operands.push(render(value));
    return value;
  }

  /** @type {(index: number, args: unknown[], areOperands: boolean) => unknown[]} */
  pass(index, args, areOperands) {
    if (areOperands) for (const value of args) if (typeof value !== "function") this.operand(value);
    this.#passesRead = this.#hasRead(this.#spans[index]);
    return args;
  }

  /**
   * Takes an assertion's arguments before it can throw.
   * @type {(index: number, args: unknown[], arity: number, isLast: boolean) => unknown[]}
   */
  give(index, args, arity, isLast) {
    const span = this.#spans[index];
    const values = args.slice(0, arity);
    span.given.push(...values.map((value) => render(value)));
    const operands = this.#takeOperands(span, values.filter((value) => typeof value === "boolean"));
    if (operands.length > 0) span.given.push(textOf([], operands));
    const reads = (this.#passesRead = this.#hasRead(span));
    const lacksAwait = (span.lacksAwait ||= span.site.needsValues && values.some(types.isPromise));
    if (isLast) this.#assertions.push((span.assertion = { site: span.site, values: abridged(span.given.splice(0).join(", ")), reads, lacksAwait }));
    return args;
  }

  /** @param {unknown} result of a check, which is an assertion if it is a boolean */
  onResult(result) {
    const { claims, span } = this.#returned;
    this.#returned = { claims: [] };
    if (typeof result !== "boolean") return;
    if (span) Object.assign(claims.at(-1) ?? {}, { values: String(result), reads: this.#hasRead(span) });
    this.#assertions.push(...claims);
  }

  /**
   * An assertion reads if any of its executions has, and has awaited the result.
   * @param {(site: Site) => string} lineOf
   * @returns {import("../protocol").Action[]}
   */
  takeActions(lineOf) {
    const assertions = this.#assertions.splice(0);
    const lines = new Map([...new Set(assertions.map(({ site }) => site))].map((site) => [site, lineOf(site)]));
    const reading = new Set(assertions.filter(({ reads, lacksAwait }) => reads && !lacksAwait).map(({ site }) => site));
    return assertions.map(({ site, values }) => ({ do: "assertion", at: lines.get(site) ?? "", values, reads: reading.has(site) }));
  }
}

/** @type {(values: string[], operands: string[]) => string} */
const textOf = (values, operands) => abridged([...values, ...(operands.length > 0 ? [`(compares ${operands.join(", ")})`] : [])].join(" "));

/** What the probes do before the check. */
const idleProbe = {
  open() {},
  enter() {},
  /** @type {<T>(span: unknown, value: T) => T} */
  close: (span, value) => value,
  /** @type {<T>(value: T) => T} */
  operand: (value) => value,
  /** @type {<T>(index: number, args: T) => T} */
  pass: (index, args) => args,
  /** @type {<T>(index: number, args: T) => T} */
  give: (index, args) => args,
};

module.exports = { Inspection, idleProbe };
