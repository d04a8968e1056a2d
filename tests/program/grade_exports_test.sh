# `lockstep grade` on what learning platforms export: one row per student, and limits on archives.
. "$(dirname "$0")/support.sh"
rm -rf work
mkdir work
cd work || exit 1
# Without its fault model the assignment is graded several times faster.
assignment=$PWD/assignment
cp -R "$source_folder/assignments/1-setnx" "$assignment"
sed -i '/"fault_model"/d' "$assignment/exercise.json"
right=$source_folder/assignments/solutions/1-setnx.lua
wrong=$source_folder/tests/teach/grade/assignments/1-setnx/wrong-zero-is-true.lua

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

# Blackboard: assignments and usernames may have underscores, and the latest attempt counts, for better or worse.
first=attempt_2025-03-01-12-00-00 second=attempt_2025-03-02-09-30-00
put "$right" "bb/HW_1_ann_lee_${first}_lock.lua"
note "bb/HW_1_bo_lee_${first}_essay.pdf"
put "$wrong" "bb/HW_1_cy_${first}_lock.lua"
put "$right" "bb/HW_1_cy_${second}_lock.lua"
put "$right" "bb/HW_1_di_${first}_lock.lua"
put "$wrong" "bb/HW_1_di_${second}_lock.lua"
put "$right" "bb/HW_1_ed_${first}_lock.lua"
note "bb/HW_1_ed_${second}_essay.pdf"
printf 'ann_lee,pass\nbo_lee,error\ncy,pass\ndi,fail\ned,error\n' | rows 1 bb
for file in out grades.csv; do
  [ "$(grep -c 'latest of 2 attempts, 2025-03-02 09:30:00' $file)" -eq 3 ] || fail "$file names no attempts: $(cat $file)"
done
says out "earlier attempts: HW_1_ed_${first}_lock.lua"
status 1 "$lockstep" grade "$assignment/exercise.json" bb --explain
says out "cy (latest of 2 attempts, 2025-03-02 09:30:00): pass."

# Only a receipt tells that "jo" belongs to the usernames. Two assignments of one student are no attempts.
put "$right" "receipts/HW1_jo_king_${first}_lock.lua"
put "$wrong" "receipts/HW1_jo_ng_${first}_lock.lua"
for user in jo_king jo_ng; do note "receipts/HW1_${user}_$first.txt" "Nom : Jo (Joanne) X ($user)"; done
printf 'jo_king,pass\njo_ng,fail\n' | rows 1 receipts
put "$right" "receipts/HW2_jo_ng_${second}_lock.lua"
note "receipts/HW2_jo_ng_$second.txt" "Name: Jo Ng (jo_ng)"
printf 'jo_king,pass\njo_ng (HW1),fail\njo_ng (HW2),pass\n' | rows 1 receipts

# "attempt" is in the export's language. Only a receipt tells that an underscore belongs to it.
for word in poging 'lần thử' lần_thử; do
  for stamp in 2025-03-01-12-00-00 2025-03-02-09-30-00; do
    put "$wrong" "$word/HW1_s123_${word}_${stamp}_lock.lua"
    note "$word/HW1_s123_${word}_$stamp.txt" "Naam: Ada King (s123)"
  done
  put "$wrong" "$word/HW1_bo_lee_${word}_${stamp}_copy_of_2025-01-01-00-00-00_lock.lua"
  [ "$word" != lần_thử ] || note "$word/HW1_bo_lee_${word}_$stamp.txt" "Tên: Bo Lee (bo_lee)"
  printf 'bo_lee,fail\ns123,fail\n' | rows 1 "$word"
  says out "latest of 2 attempts, 2025-03-02 09:30:00"
done

# Other names with a time stamp: the export's own, Canvas's, and those of a plain folder.
pack poging downloaded/gradebook_CS425_HW1_2025-03-05-10-00-00.zip
printf 'bo_lee,fail\ns123,fail\n' | rows 1 downloaded
for student in kingada_1001_5001 ngben_1002_5002; do put "$wrong" "stamped/${student}_${stamp}_lock.lua"; done
printf 'kingada,fail\nngben,fail\n' | rows 1 stamped
for student in ada ben; do put "$wrong" "dated/hw_1_${student}_${stamp}_lock.lua"; done
printf 'ada,fail\nben,fail\n' | rows 1 dated

put "$wrong" anonymous/LATE_anon_k9TtR_9004_lock.lua
put "$right" anonymous/anon_48213_9008_lock.lua
put "$right" anonymous/anon_aB3xZ_9001_lock.lua
note anonymous/anon_aB3xZ_9002_report.pdf
printf 'anon_k9TtR,fail\nanon_48213,pass\nanon_aB3xZ,pass\n' | rows 1 anonymous

# Names that only look like Canvas's: a number repeats, there is one "student" in all, or it is the class's folder.
put "$right" repeats/cs_425_2025_ada.lua
put "$assignment/starter.lua" repeats/cs_425_2025_ben.lua
put "$right" repeats/ee_310_2025_cy.lua
printf 'cs_425_2025_ada,pass\ncs_425_2025_ben,fail\nee,pass\n' | rows 1 repeats
put "$right" alone/cs_425_1001_ada.lua
note alone/cs_425_1002_ben.pdf
printf 'cs_425_1001_ada,pass\ncs_425_1002_ben,error\n' | rows 1 alone
put "$right" wrapped/cs_425_2025_hw1/ada.lua
put "$assignment/starter.lua" wrapped/cs_425_2025_hw1/ben.lua
printf 'ada,pass\nben,fail\n' | rows 1 wrapped
pack wrapped wrapped.zip
printf 'ada,pass\nben,fail\n' | rows 1 wrapped.zip

# An export among other files is not one student's.
put canvas.zip sections/monday.zip
pack anonymous sections/tuesday.zip
rows 1 sections <<'ROWS'
monday/kingada,pass
monday/ngben,fail
tuesday/anon_k9TtR,fail
tuesday/anon_48213,pass
tuesday/anon_aB3xZ,pass
ROWS

# Every file is named, however many there are.
put "$right" many/ada/lock.lua
put "$right" many/ada/copy/lock.lua
note many/ada/broken.zip
put "$right" many/ben/.lock.lua
for number in $(seq 20); do
  note "many/ada/figure-$number.png"
  note "many/stray-$number.txt"
done
(cd many && find . -type f | cut -c 3- | sed 's|^ada/||') >names
cp -r many packed
pack packed many.zip
for export in many many.zip; do
  printf 'ada,pass\nben,error\n' | rows 1 $export
  while read -r name; do says out "$name"; done <names
  says out "broken.zip (the zip archive is damaged"
done
echo dee,pass | rows 0 dee.zip
says out "not graded: README.md"
says out "it counts as one student's"

# renamed ARCHIVE SED_SCRIPT: other bytes, as many as before, for the names of its entries.
renamed() { LC_ALL=C sed "$2" "$1" >renamed.zip; }
put "$right" pair/1xxxxx.lua
put "$wrong" pair/2xxxxx.lua
pack pair pair.zip
renamed pair.zip 's/2xxxxx/1xxxxx/g'
printf 'renamed.zip/1xxxxx.lua,pass\nrenamed.zip/1xxxxx.lua (2),fail\n' | rows 1 renamed.zip

# Shift-JIS, in which the second byte of both names is a backslash.
renamed pair.zip 's/1xxxxx/\x95\x5c\x88\xea\x98\x59/g; s/2xxxxx/\x95\x5c\x93\xf1\x98\x59/g'
printf '表一郎,pass\n表二郎,fail\n' | rows 1 renamed.zip --zip-encoding CP932
if grep -e --zip-encoding out; then fail "the encoding was given"; fi
printf 'ò\\êΩÿY,pass\nò\\ô±ÿY,fail\n' | rows 1 renamed.zip
says out "--zip-encoding"
renamed pair.zip 's/1xxxxx/\x88\xa2\xa0\xad\xae\xa2/g; s/2xxxxx/Z\xc3\xb6\xc3\xab1/g'
printf 'Zöë1,fail\nИванов,pass\n' | rows 1 renamed.zip --zip-encoding CP866
status 2 "$lockstep" grade "$assignment/exercise.json" renamed.zip --zip-encoding klingon
says err 'found "klingon"'

# Archives that are each within their limit have one together. Unpacking them takes seconds.
if is_quick; then exit; fi
mkdir big heavy
head -c 1000000 /dev/zero >big/0.txt
for number in $(seq 63); do ln big/0.txt "big/$number.txt"; done
pack big heavy/0.zip
for number in $(seq 17); do ln heavy/0.zip "heavy/$number.zip"; done
status 2 "$lockstep" grade "$assignment/exercise.json" heavy
says err "more than 1024 MiB in all"

# A counterexample beside the answer is no second answer, whatever its title says.
status 1 "$lockstep" grade "$assignment/exercise.json" "$wrong" --out shown
put "$right" beside/ada/lock.lua
put "$right" beside/ben/lock.lua
sed 's/"title": "[^"]*"/"title": "Mine"/' shown/*.json >beside/ada/shown.json
sed '/"counterexample"/d' beside/ada/shown.json >beside/ben/shown.json
printf 'ada,pass\nben,error\n' | rows 1 beside
