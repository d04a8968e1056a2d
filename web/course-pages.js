// Usage: node web/course-pages.js LOCKSTEP SITE COURSE...
//
// Writes the start page and courses.json into the folder SITE. The program LOCKSTEP reads the courses.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const [lockstep, site, ...folders] = process.argv.slice(2);

/** @param {string} text */
const escaped = (text) => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** Raw HTML is dropped, and so are links to files, which the site does not have. @param {string} markdown */
const htmlOf = (markdown) =>
  execFileSync("cmark-gfm", ["--extension", "table"], { input: markdown, encoding: "utf8" }).replace(
    /<a href="(?!https?:)[^>]*>(.*?)<\/a>/gs,
    "$1",
  );

/** The page has the title, and buttons for what a statement says about the terminal. @param {string} markdown */
const statementOf = (markdown) => htmlOf(markdown.replace(/^# .*\n/, "").split("<!-- terminal -->")[0]);

/** Each part folds, so that a student opens only the service that the assignment uses. */
function reference() {
  const page = readFileSync(new URL("../docs/reference/lua.md", import.meta.url), "utf8");
  const parts = page.slice(page.indexOf("## Lua and Redis in brief")).split(/^##+ /m).slice(1);
  return parts
    .map((part) => part.split(/\n(.*)/s))
    .map(([title, text]) => `<details><summary>${escaped(title)}</summary>${htmlOf(text)}</details>`)
    .join("\n");
}

/** @param {string} folder @returns {import("./site/program").Course} */
function courseIn(folder) {
  /** @type {import("./site/program").Course} */
  const course = JSON.parse(execFileSync(lockstep, ["course", "--json", "--", folder], { encoding: "utf8", maxBuffer: 1 << 28 }));
  for (const assignment of course.assignments) assignment.statement = statementOf(assignment.statement);
  return course;
}

/** @param {import("./site/program").Course} course */
function section(course) {
  /** @param {string} kind @param {string} heading @param {{name: string, title: string, question?: string}[]} parts */
  const list = (kind, heading, parts) => {
    const items = parts.map(({ name, title, question }) => {
      const id = [course.name, name].map(encodeURIComponent).join("/");
      return `<li><a href="${kind}.html#${id}" data-key="${kind}/${id}"><strong>${escaped(title)}</strong>
${question ? `<span>${escaped(question)}</span>` : ""}</a></li>`;
    });
    return items.length === 0 ? "" : `<h2>${heading}</h2>\n<ol class="${kind}s">\n${items.join("\n")}\n</ol>`;
  };
  return `<section>
<h1>${escaped(course.title)}</h1>
<p>${escaped(course.intro)}</p>
${list("lesson", "Lessons", course.lessons)}
${list("assignment", "Programming assignments", course.assignments)}
</section>`;
}

const courses = folders.map(courseIn);
if (new Set(courses.map(({ name }) => name)).size < courses.length) {
  console.error("lockstep: two courses have folders of the same name, and addresses need unique ones");
  process.exit(2);
}
writeFileSync(join(site, "courses.json"), JSON.stringify({ courses, reference: reference() }));
writeFileSync(
  join(site, "index.html"),
  `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escaped(courses[0].title)} · Lockstep</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="course.css">
<script type="module" src="start.js"></script>
</head>
<body class="start">
<header><span>Lockstep</span><a href="choose.html">For engineers: which TTL do I need?</a></header>
<main>
${courses.map(section).join("\n")}
</main>
<footer>
<p>Your progress is kept in this browser. The simulator is Lockstep: open <a href="viewer.html">its full viewer</a>, or
<a href="viewer.html#new">build a scenario of your own</a>. <a href="licences.txt">Licences of the libraries and fonts</a>.</p>
</footer>
</body>
</html>
`,
);
