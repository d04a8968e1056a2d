// The puzzle of viewer.html?puzzle=COURSE/NAME.

/** Its files, its key in local storage, and the address of the next one. @param {string} wanted */
export async function loadPuzzle(wanted) {
  /** @type {{courses: import("./program").Course[]}} */
  const { courses } = await (await fetch("courses.json")).json();
  for (const course of courses) {
    const ids = course.puzzles.map(({ name }) => [course.name, name].map(encodeURIComponent).join("/"));
    const index = course.puzzles.findIndex(({ name }) => `${course.name}/${name}` === wanted);
    if (index < 0) continue;
    const { name, exercise, fixes } = course.puzzles[index];
    return {
      name,
      files: [new File([exercise], `${name}.json`), new File([fixes], `${name}.fixes.json`)],
      key: `puzzle/${ids[index]}`,
      next: index + 1 < ids.length ? `viewer.html?puzzle=${ids[index + 1]}` : "index.html#learn",
    };
  }
  return undefined;
}
