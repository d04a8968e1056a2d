# A release's course passes the check with all its lessons and assignments: right answers pass, and wrong ones fail.
. "$(dirname "$0")/released_support.sh"

# Each question of a lesson, between the step before it and the one that answers it.
questions_in() { "$lockstep" course "$1" --lesson "$2" | grep -B1 -A1 '^ask'; }

for release in $(releases_with courses | sample 10); do
  enter "$release"
  status 0 "$lockstep" course courses/locks
  says out "Lessons: $(grep -l '"situation"' courses/locks/*.json | wc -l). Changing nothing fails in each"
  says out "Assignments: $(find assignments -name exercise.json | wc -l). No starter passes"
  # Its quotes lead to the events that today's course names.
  for lesson in $(grep -l '"situation"' courses/locks/*.json | sed 's|.*/||; s|\.json$||' | sample 3); do
    questions_in "$source_folder/courses/locks" "$lesson" >named
    questions_in courses/locks "$lesson" | diff - named || fail "$release: $lesson asks at another event"
  done
done
