// Transparent buttons of the page over those of the canvas, so that Tab and screen readers reach them.

/** @param {HTMLCanvasElement} canvas @param {(x: number, y: number) => void} click in the canvas's pixels */
export function mirrorButtons(canvas, click) {
  const layer = Object.assign(document.createElement("div"), { id: "buttons" });
  canvas.after(layer);
  layer.addEventListener("keydown", (event) => {
    if (["Tab", "Shift", "Enter", " "].includes(event.key)) return;
    canvas.focus();
    if (!canvas.dispatchEvent(new KeyboardEvent("keydown", event))) event.preventDefault();
  });
  /** @type {Map<string, HTMLButtonElement>} */
  const mirrored = new Map();
  let shown = "";

  /** @param {import("./program").Status["buttons"]} buttons */
  return (buttons) => {
    if (JSON.stringify(buttons) === shown) return;
    shown = JSON.stringify(buttons);
    for (const [name, button] of mirrored) {
      if (buttons.some((one) => one.name === name)) continue;
      if (button === document.activeElement) canvas.focus();
      button.remove();
      mirrored.delete(name);
    }
    /** @param {number} length */
    const pixels = (length) => `${(length * canvas.clientWidth) / canvas.width}px`;
    buttons.forEach(({ name, label, area: [left, top, width, height] }, index) => {
      const button = mirrored.get(name) ?? layer.insertBefore(document.createElement("button"), layer.children.item(index));
      mirrored.set(name, button);
      button.ariaLabel = label;
      button.onclick = () => click(left + width / 2, top + height / 2);
      Object.assign(button.style, { left: pixels(left), top: pixels(top), width: pixels(width), height: pixels(height) });
    });
  };
}
