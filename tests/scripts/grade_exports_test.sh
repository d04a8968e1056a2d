# `lockstep grade` on what learning platforms export: one row per student, and limits on archives.
. "$(dirname "$0")/support.sh"
rm -rf work
mkdir work
cd work || exit 1
assignment=$source_folder/assignments/1-setnx
right=$source_folder/assignments/solutions/1-setnx.lua
wrong=$source_folder/tests/grade/assignments/1-setnx/wrong-zero-is-true.lua

put() { mkdir -p "$(dirname "$2")" && cp "$1" "$2"; }
note() { mkdir -p "$(dirname "$1")" && echo "${2:-some words}" >"$1"; }
# pack FOLDER ARCHIVE: the folder's content, which is then removed.
pack() {
  archive=$PWD/$2
  mkdir -p "$(dirname "$archive")"
  (cd "$1" && "${LOCKSTEP_CMAKE:-cmake}" -E tar cf "$archive" --format=zip -- *)
  rm -rf "$1"
}
# rows STATUS PATH...: standard input has the student and the grade of each row, in order.
rows() {
  cat >expected
  wanted=$1
  shift
  status "$wanted" "$lockstep" grade "$assignment/exercise.json" "$@" --csv grades.csv
  sed 1d grades.csv | cut -d , -f 1,2 | tr -d '"' | diff expected - || fail "other rows for $*: $(cat out)"
}

put "$right" "moodle/Ada King_11_assignsubmission_file_/lock.lua"
note "moodle/Ada King_11_assignsubmission_file_/report.pdf"
note "moodle/Ada King_11_assignsubmission_onlinetext_/onlinetext.html"
put "$wrong" "moodle/Ada King_12_assignsubmission_file_/lock.lua"
put "$right" inner/hw/lock.lua
note inner/__MACOSX/hw/._lock.lua
note inner/hw/README.md
pack inner "moodle/Ben Ng_13_assignsubmission_file_/hw.zip"
put "$right" "moodle/Cy Oh_14_assignsubmission_file_/v1.lua"
put "$wrong" "moodle/Cy Oh_14_assignsubmission_file_/v2.lua"
note "moodle/Di Po_15_assignsubmission_file_/essay.docx"
note "moodle/Ed Qi_16_assignsubmission_file_/broken.zip"
note moodle/index.html
cat >moodle.rows <<'ROWS'
Ada King (11),pass
Ada King (12),fail
Ben Ng,pass
Cy Oh,error
Di Po,error
Ed Qi,error
ROWS
rows 1 moodle <moodle.rows
says out "2 possible answers, and none was graded: v1.lua, v2.lua"
says out "among: essay.docx"
says out "the zip archive is damaged"
says out "belong to no student: moodle/index.html"
pack moodle download/moodle.zip
rows 1 download/moodle.zip --out download <moodle.rows
rm download/*.json
rows 1 download <moodle.rows

put "$right" canvas/kingada_1001_5001_lock.lua
note canvas/kingada_1001_5002_notes.txt
put "$wrong" canvas/ngben_LATE_1002_5003_lock-1.lua
pack canvas canvas.zip
printf 'kingada,pass\nngben,fail\n' | rows 1 canvas.zip

note "blackboard/HW 1_aking_attempt_2025-03-01-12-00-00.txt" "Name: Ada King (aking)"
put "$right" "blackboard/HW 1_aking_attempt_2025-03-01-12-00-00_my_lock.lua"
note "blackboard/HW 1_bng_attempt_2025-03-02-09-30-00.txt" "Name: Ben Ng (bng)"
printf 'aking,pass\nbng,error\n' | rows 1 blackboard

# Repositories hold what was handed out, too.
for student in ada ben; do
  for file in README.md starter.lua exercise.json; do put "$assignment/$file" "github/hw-submissions/hw-$student/$file"; done
  note "github/hw-submissions/hw-$student/.git/hooks/check.lua"
done
put "$right" github/hw-submissions/hw-ada/mine.lua
printf 'hw-ada,pass\nhw-ben,fail\n' | rows 1 github
pack github github.zip
printf 'hw-ada,pass\nhw-ben,fail\n' | rows 1 github.zip

# A plain folder has a row per file, packed or not, and an archive with one answer is one student's.
put "$right" plain/ada.lua
note plain/ben.pdf
put "$wrong" plain/cy.lua
printf 'ada,pass\nben,error\ncy,fail\n' | rows 1 plain
pack plain plain.zip
printf 'ada,pass\nben,error\ncy,fail\n' | rows 1 plain.zip
put "$right" one/src/lock.lua
note one/README.md
pack one dee.zip
echo dee,pass | rows 0 dee.zip

# A student's archive that exceeds a limit costs only that student's row.
mkdir big
head -c 1000000 /dev/zero >big/0.txt
for number in $(seq 70); do ln big/0.txt "big/$number.txt"; done
pack big limits/bomb.zip
put "$right" deep/lock.lua
for level in 1 2 3; do
  pack deep "next/$level.zip"
  mv next deep
done
pack deep limits/deep.zip
put "$right" limits/fine.lua
printf 'bomb,error\ndeep,error\nfine,pass\n' | rows 1 limits
says out "unpacks to more than 64 MiB"
says out "nested more than 3 deep"

head -c 300 github.zip >cut.zip
status 2 "$lockstep" grade "$assignment/exercise.json" cut.zip
says err "the zip archive is damaged"
status 2 "$lockstep" grade "$assignment/exercise.json" canvas.zip --csv canvas.zip
