// Usage: node web/start-page.js LOCKSTEP FOLDER
//
// Writes FOLDER/index.html and the slides of the lessons in course.txt, which the program LOCKSTEP draws.
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";

const [lockstep, folder] = process.argv.slice(2);
const here = fileURLToPath(new URL(".", import.meta.url));
const catalogue = join(here, "../scenarios");
const files = readdirSync(catalogue, { recursive: true, encoding: "utf8" });

/** @param {string | string[]} text A long text is a list of lines. */
const html = (text) => [text].flat().join(" ").replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** @param {string} name @param {number} index */
function lesson(name, index) {
  const file = files.find((path) => basename(path) === `${name}.json`);
  if (file === undefined) throw new Error(`course.txt: the catalogue has no scenario ${name}`);
  const picture = `pictures/${name}.svg`;
  execFileSync(lockstep, ["export", join(catalogue, file), "--for", "slide", "--out", join(folder, picture)]);
  const scenario = JSON.parse(readFileSync(join(catalogue, file), "utf8"));
  const address = `viewer.html#${name}`;
  return `<article>
<h2><a href="${address}">${index + 1}. ${html(scenario.title)}</a></h2>
<a href="${address}"><img src="${picture}" alt="Timeline: ${html(scenario.title)}" width="1600" height="900" loading="lazy"></a>
<div>
<p><strong>${html(scenario.question)}</strong></p>
<p>${html(scenario.lesson)}</p>
${scenario.exercise ? `<p><em>Exercise:</em> ${html(scenario.exercise)}</p>` : ""}
</div>
</article>`;
}

mkdirSync(join(folder, "pictures"), { recursive: true });
const names = readFileSync(join(here, "course.txt"), "utf8").match(/^[\w-]+/gm) ?? [];
writeFileSync(
  join(folder, "index.html"),
  `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Lockstep: how distributed locks fail</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="style.css">
</head>
<body class="course">
<h1>How distributed locks fail</h1>
<p>Each lesson opens in Lockstep, a deterministic simulator that runs in this browser. Step through the failure, change one
thing, and see whether it still happens. You can also <a href="viewer.html#new">build a scenario of your own</a>.</p>
${names.map(lesson).join("\n")}
<p><a href="licences.txt">Licences of the libraries and fonts</a></p>
</body>
</html>
`,
);
