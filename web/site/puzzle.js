// The site's puzzles in the viewer: that of viewer.html?puzzle=COURSE/NAME, and those that a draft may belong to.

/** viz/shell/errands.cpp looks there for the puzzle of a link. */
const FOLDER = "/puzzles";

/**
 * Gives the program their files. Returns each one's file, its key in local storage, and the address of the next one.
 * @param {import("./program").Program} program
 */
export async function loadPuzzles({ FS }) {
  /** @type {{courses: import("./program").Course[]}} */
  const { courses } = await (await fetch("courses.json")).json();
  FS.mkdir(FOLDER);
  return courses.flatMap((course, number) => {
    const ids = course.puzzles.map(({ name }) => [course.name, name].map(encodeURIComponent).join("/"));
    FS.mkdir(`${FOLDER}/${number}`);
    return course.puzzles.map(({ name, exercise, fixes }, index) => {
      const stem = `${FOLDER}/${number}/${name}`;
      FS.writeFile(`${stem}.json`, new TextEncoder().encode(exercise));
      FS.writeFile(`${stem}.fixes.json`, new TextEncoder().encode(fixes));
      return {
        id: `${course.name}/${name}`,
        name,
        file: `${stem}.json`,
        key: `puzzle/${ids[index]}`,
        next: index + 1 < ids.length ? `viewer.html?puzzle=${ids[index + 1]}` : "index.html#learn",
      };
    });
  });
}
