// Grades in the worker.
import { Background } from "./background.js";

export class Grader extends Background {
  /**
   * @param {string} exercise @param {string} text @param {string} fileName @param {(runs: number) => void} onProgress
   * @returns {Promise<import("./program").Grade>}
   */
  grade(exercise, text, fileName, onProgress = () => {}) {
    return this.call("course_grade", [exercise, text, fileName], { onProgress }).catch((problem) => {
      const sentence = `The simulator has stopped, which says nothing about your answer: ${problem}`;
      return { result: "defect", sentence, reason: sentence, runs: 0, counterexample: "" };
    });
  }
}
