// Restores real files if the line of a hook that would do so may have had no effect. The hook's own backup will not do: it may be in
// memory, or in a temporary folder that another hook removes. Restoring waits until all hooks have run, since those expect their own changes.
"use strict";
const { dirname } = require("node:path");
const { ownFrames, shorten } = require("../frames");
const { currentBody, currentHook } = require("../test-context");
const { isAwake, whenAwake } = require("./background");
const { Originals } = require("./originals");
const { warnAtOnce } = require("./warnings");

const maxNames = 5;
/** Real file functions call others, which the guard must let through. */
const restoration = { isRunning: false };
/** @type {Set<string>} their hooks are not repeated */
const unrepeatedFiles = new Set();

/** @type {(path: string, places: Set<string>) => boolean} */
const isWithin = (path, places) => places.has(path) || (path !== "/" && isWithin(dirname(path), places));

/** @param {string[]} paths */
const listed = (paths) => paths.slice(0, maxNames).map(shorten).join(", ") + (paths.length > maxNames ? ` and ${paths.length - maxNames} more` : "");

class Scope extends Originals {
  isOpen = false;
  isInterrupted = false;
  /** Then no content may be lost, even by an earlier change: the reply may have decided what becomes of its backup. */
  hasInventedReply = false;
  /** @type {Set<string>} to be restored even without an interruption, with all that is in them */
  doubtful = new Set();

  close() {
    restoration.isRunning = true;
    try {
      this.#restoreAndWarn();
      this.clear();
    } finally {
      restoration.isRunning = this.isOpen = this.isInterrupted = false;
      this.doubtful.clear();
    }
  }

  #restoreAndWarn() {
    const { restored, failed, shared } = this.restore(
      (path) => this.isInterrupted || isWithin(path, this.doubtful) || (this.hasInventedReply && this.growth(path) === undefined),
    );
    // A later run would take a backup that is left for its own. But after a failure, it may be the only one.
    const removed = this.isInterrupted && restored.length > 0 && failed.length === 0 ? this.removeNew() : [];
    const outcomes = Object.entries({ "has restored": restored, "has removed the new": removed, "could not restore": failed });
    const sentences = outcomes.flatMap(([verb, paths]) => (paths.length > 0 ? [`Lockstep ${verb} ${listed(paths)}`] : []));
    if (shared.length > 0) sentences.push(`Lockstep cannot tell the test's appended text from that of others, and has left both in ${listed(shared)}`);
    if (failed.length > 0 && this.folder) sentences.push(`The copies that it could make are in ${this.folder}`);
    if (sentences.length > 0) warnAtOnce(["an application test may not have cleaned up as usual", ...sentences].join(". "));
  }
}

/** One application test with its hooks, and all isolated code since the last ordinary test. */
const [test, series] = [new Scope(), new Scope()];
/** What simulated processes repeat. */
const [suiteHooks, testHooks, body] = [new Scope(), new Scope(), new Scope()];
/** All code of the test file, since a variable may carry an invented reply to a shared hook or an ordinary test. */
const wholeFile = new Scope();

function openScopes() {
  if (isAwake()) return [];
  if (!series.isOpen) whenAwake(() => series.close());
  series.isOpen = true;
  return test.isOpen ? [series, test] : [series];
}

/** @type {(isIsolated: boolean) => Originals[]} those that must learn of a real change by the running code */
function currentOriginals(isIsolated) {
  const scopes = isIsolated ? openScopes() : [];
  if (currentBody()) return [...scopes, body];
  const isRepeated = currentHook() && !ownFrames().some(({ file }) => unrepeatedFiles.has(file));
  return isRepeated ? [...scopes, test.isOpen ? testHooks : suiteHooks] : scopes;
}

/** @param {boolean} withHooks whether the processes repeat them, or only the body */
const filesBeforeRepeatedCode = (withHooks) => [...new Map([...body.kept, ...(withHooks ? [...testHooks.kept, ...suiteHooks.kept] : [])])];

/** A hook has failed, or has been refused a call. */
const noteInterruption = () => openScopes().forEach((scope) => (scope.isInterrupted = true));
/** @param {string} path which the hook may have meant to restore */
const notePrivateChange = (path) => openScopes().forEach((scope) => scope.doubtful.add(path));
const noteFailedBody = () => body.kept.forEach((_, path) => test.doubtful.add(path));

/** @type {(pathOfFile: () => string, size: () => number) => void} an append can be undone only if nobody else has written to the file */
function countAppended(pathOfFile, size) {
  for (const { appended } of [test, series, wholeFile].filter((scope) => scope.appended.size > 0)) {
    const path = pathOfFile();
    if (appended.has(path)) appended.set(path, Number(appended.get(path)) + size());
  }
}

/** Before the first hook of an application test. */
const beginTest = () => void (test.isOpen = true);
/** After its last. */
const endTest = () => [test, testHooks, body].forEach((scope) => scope.close());

function endFile() {
  endTest();
  series.close();
  suiteHooks.close();
  wholeFile.close();
}

module.exports = {
  beginTest,
  countAppended,
  currentOriginals,
  endFile,
  endTest,
  filesBeforeRepeatedCode,
  isWithin,
  noteFailedBody,
  noteInterruption,
  notePrivateChange,
  restoration,
  unrepeatedFiles,
  wholeFile,
};
