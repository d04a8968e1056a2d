// The start page: marks what the student has solved.
import { load } from "./storage.js";

addEventListener("pageshow", () => {
  for (const link of document.querySelectorAll("a[data-key]")) {
    link.querySelector(".solved")?.remove();
    if (load(link.getAttribute("data-key") ?? "").solved !== true) continue;
    link.append(Object.assign(document.createElement("em"), { className: "solved", textContent: "✓ Solved" }));
  }
});
