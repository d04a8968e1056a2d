// Steps through a run: the moving picture, its sentence, a prediction's options, and the two buttons.
import { create, element, setText } from "./page.js";

const isDark = matchMedia("(prefers-color-scheme: dark)");
const avoidsMotion = matchMedia("(prefers-reduced-motion: reduce)");

export class Player {
  #program;
  #perform;
  /** @type {import("./program").Slide | undefined} */
  #slide;
  #started = -Infinity;
  #frame = 0;

  /** @param {import("./program").Program} program @param {(action: string, option?: number) => void} perform */
  constructor(program, perform) {
    this.#program = program;
    this.#perform = perform;
    element("player").append(
      create("div", { id: "stage", role: "img" }),
      create("div", { id: "caption", ariaLive: "polite", tabIndex: -1 }, create("p", { id: "sentence" }), create("p", { id: "resolution" })),
      create("div", { id: "options", role: "group", ariaLabel: "Your prediction" }),
      create(
        "div",
        { id: "steps" },
        create("button", { id: "previous", onclick: () => this.#press("previous") }, "← Back"),
        create("span", { id: "position" }),
        create("button", { id: "next", className: "primary", onclick: () => this.#press("next") }),
      ),
    );
    addEventListener("keydown", (event) => this.#takeKey(event));
    addEventListener("resize", () => this.#draw());
    isDark.addEventListener("change", () => this.#draw());
  }

  /** @param {string} button */
  #press(button) {
    if (element(button).ariaDisabled !== "true") this.#perform(button);
  }

  /** @param {KeyboardEvent} event */
  #takeKey(event) {
    const target = /** @type {HTMLElement} */ (event.target);
    if (!this.#slide || element("player").offsetParent === null) return;
    if (event.ctrlKey || event.altKey || event.metaKey || target.closest("input, textarea, .CodeMirror")) return;
    const option = Number(event.key) - 1;
    const isOnControl = target.closest("a, button, summary") !== null;
    if (event.key === "ArrowRight" || (event.key === "Enter" && !isOnControl)) this.#press("next");
    else if (event.key === "ArrowLeft") this.#press("previous");
    else if (option >= 0 && option < this.#slide.options.length) this.#perform("answer", option);
    else return;
    event.preventDefault();
  }

  /**
   * Shows the program's slide. `before` and `after` label what lies beyond the first and last; empty: nothing does.
   * @param {{moves: boolean, before?: string, after?: string}} how
   */
  show({ moves, before = "", after = "" }) {
    /** @type {import("./program").Slide} */
    const slide = (this.#slide = JSON.parse(this.#program.ccall("course_slide", "string", [], [])));
    const isFirst = slide.position === 0;
    const isLast = slide.position === slide.size - 1;
    const waits = slide.options.length > 0 && slide.given === null;
    const hadFocus = element("options").contains(document.activeElement);
    setText("sentence", (slide.options.length > 0 ? "Predict: " : "") + slide.text);
    setText("resolution", slide.resolution);
    element("sentence").className = slide.tone;
    element("resolution").className = slide.wasRight ? "good" : "fault";
    element("stage").ariaLabel = slide.description;
    element("options").replaceChildren(
      ...slide.options.map((label, i) =>
        create(
          "button",
          { className: slide.given === i ? "given" : "", onclick: () => this.#perform("answer", i) },
          create("kbd", { ariaHidden: "true" }, String(i + 1)),
          label,
        ),
      ),
    );
    setText("position", isFirst ? "" : `Step ${slide.position} of ${slide.size - 1}`);
    setText("previous", `← ${(isFirst && before) || "Back"}`);
    setText("next", `${(isLast && after) || (isFirst ? "Start" : "Next")} →`);
    element("previous").ariaDisabled = String(isFirst && before === "");
    element("next").ariaDisabled = String(waits || (isLast && after === ""));
    if (hadFocus) element("next").focus({ preventScroll: true });
    // Not an option itself: whoever keeps pressing Enter must not answer by accident.
    if (waits && moves) element("caption").focus({ preventScroll: true });
    this.#started = moves && !avoidsMotion.matches ? performance.now() : -Infinity;
    this.#draw();
    if (moves) element("player").scrollIntoView({ block: "nearest" });
  }

  #draw() {
    const stage = element("stage");
    cancelAnimationFrame(this.#frame);
    if (!this.#slide || stage.clientWidth === 0) return;
    const progress = Math.min(1, (performance.now() - this.#started) / (1000 * this.#slide.seconds + 1));
    // As large as fits without scrolling; the stage is at most 27 of its letters high.
    const em = Math.max(14, Math.min(22, stage.clientWidth / 24, (innerHeight - 310) / 24));
    const values = [progress, stage.clientWidth, em, Number(isDark.matches)];
    stage.innerHTML = this.#program.ccall("course_stage", "string", ["number", "number", "number", "number"], values);
    stage.ariaBusy = String(progress < 1);
    if (progress < 1) this.#frame = requestAnimationFrame(() => this.#draw());
  }
}
