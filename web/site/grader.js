// The page's side of grade-worker.js.

export class Grader {
  /** @type {Worker | undefined} */
  #worker;
  #isBusy = false;

  /** Loads the program ahead of the first grade. */
  prepare() {
    return (this.#worker ??= new Worker(new URL("grade-worker.js", import.meta.url), { type: "module" }));
  }

  /** The promise of a grade that is cancelled never settles. */
  cancel() {
    if (!this.#isBusy) return;
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#isBusy = false;
  }

  /**
   * Cancels the grade before it.
   * @param {string} exercise @param {string} text @param {string} fileName @param {(runs: number) => void} onRuns
   * @returns {Promise<import("./program").Grade>}
   */
  grade(exercise, text, fileName, onRuns = () => {}) {
    this.cancel();
    this.#isBusy = true;
    const worker = this.prepare();
    return new Promise((resolve) => {
      /** @param {string} problem */
      const fail = (problem) => {
        this.cancel();
        const sentence = `The simulator has stopped, which says nothing about your answer: ${problem}`;
        resolve({ result: "defect", sentence, reason: sentence, runs: 0, counterexample: "" });
      };
      worker.onerror = (event) => {
        event.preventDefault();
        fail(event.message ?? "it could not be loaded.");
      };
      worker.onmessage = ({ data }) => {
        if (data.problem !== undefined) return fail(data.problem);
        if (data.grade === undefined) return onRuns(data.runs);
        this.#isBusy = false;
        resolve(data.grade);
      };
      worker.postMessage([exercise, text, fileName]);
    });
  }
}
