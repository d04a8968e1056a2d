# Files that the program writes: the right format, whole or not at all, and never over the scenario itself.
. "$(dirname "$0")/support.sh"
write_stories
cp calm.json untouched.json
rm -rf out.* folder link.csv ./*.xml ./*.jsonl

status 0 "$lockstep" export calm.json --out out.svg
says out.svg "<svg"
is_empty out
status 0 "$lockstep" export calm.json --format svg
cmp out out.svg || fail "--out and standard output differ"
status 0 "$lockstep" run calm.json --trace out.jsonl --details
says out "A calm day"
[ "$(head -c 1 out.jsonl)" = "{" ] || fail "no JSON lines in out.jsonl"
status 0 "$lockstep" run calm.json --trace out.svg
says out.svg "<svg"

# Who asks for nothing in particular gets a picture and is told where it is.
status 0 "$lockstep" export calm.json
says out "calm.svg"
cmp calm.svg out.svg || fail "the picture without options is another one"
status 0 "$lockstep" export calm.json --for slide
says calm-slide.svg "<svg"

# A PNG is drawn by the viewer, where that is built.
if [ -x "$(dirname "$lockstep")/lockstep-viz" ]; then
  status 0 "$lockstep" export calm.json --for slide --seed 3 --out slide.png
  [ "$(od -An -tu1 -j16 -N8 slide.png | tr -s ' ' | sed 's/^ //; s/ $//')" = "0 0 7 128 0 0 4 56" ] ||
    fail "slide.png is not 1920 by 1080"
  status 2 "$lockstep" view calm.json --screenshot calm.json
  says err "would overwrite"
  echo 'my notes' >notes.svg
  status 2 "$lockstep" view calm.json --export notes.svg
  says notes.svg "my notes"
  status 0 "$lockstep" view calm.json --present --export stage.svg --for bare
  says stage.svg "<svg"
else
  status 2 "$lockstep" export calm.json --out slide.png
  says err "--out timeline.svg"
fi

# An existing file is replaced, and what a link leads to rather than the link.
status 0 "$lockstep" export disappointed.json --until 1ms --out out.csv
ln -s out.csv link.csv
status 0 "$lockstep" export calm.json --out link.csv
[ -L link.csv ] || fail "the link is gone"
says out.csv "release_started"
status 0 "$lockstep" export calm.json --format csv --out /dev/stdout
says out "acquire_started"

status 2 "$lockstep" export calm.json --format text --out calm.json
says err "which this command reads"
ln -f calm.json another-name.json
status 2 "$lockstep" run calm.json --trace another-name.json
says err "which this command reads"
cmp calm.json untouched.json || fail "the scenario was overwritten"
status 2 "$lockstep" run calm.json disappointed.json --trace out.svg
says err "--trace takes one scenario"

mkdir folder
status 2 "$lockstep" export calm.json --format text --out folder
says err "it is a folder"
status 2 "$lockstep" export calm.json --format text --out nowhere/out.txt
says err "cannot write"
for leftover in ./.lockstep-*; do
  [ ! -e "$leftover" ] || fail "left behind: $leftover"
done

# A reader that leaves early does not cost the files.
mkfifo out.pipe
# shellcheck disable=SC2094 # it is opened for reading only so that opening it for writing does not block
exec 3<>out.pipe 4>out.pipe 3<&-
"$lockstep" run calm.json --junit piped.xml >&4
"$lockstep" sweep calm.json --runs 2 --out out.html --journal one.jsonl >&4
exec 4>&-
says piped.xml "</testsuites>"
says out.html "</html>"

# A path that becomes unusable during the work costs neither its own result nor a later one.
rm -rf late late.jsonl late.xml && mkdir late
env --default-signal=INT "$lockstep" sweep calm.json --runs 100000000 --journal late.jsonl --junit late.xml --out late/a.csv --out late/b.svg >out 2>err &
within_a_minute awk 'END { exit NR < 2 }' late.jsonl 2>/dev/null
mkdir late/a.csv
kill -INT $!
wait $! || true
says err a-new.csv
says late/a-new.csv mutual_exclusion
says late/b.svg '</svg>'
says late.xml "all runs finish"

status 2 "$lockstep" sweep calm.json --runs 5000001 --runs-csv out.rows
says err "--runs-csv: expected at most"
status 2 "$lockstep" merge one.jsonl --journal calm.json/all.jsonl
says err "Not a directory"
# A merge that runs out of space leaves nothing that would block the next one.
if (trap '' XFSZ && ulimit -f 1 && "$lockstep" merge one.jsonl --quiet --journal all.jsonl 2>/dev/null); then fail "it did not run out"; fi
status 0 "$lockstep" merge one.jsonl --journal all.jsonl

sed 's/"alice"/"-x"/' calm.json >formula.json
status 0 "$lockstep" export formula.json --format csv
says out ",'-x,"

# A file of the output's own kind is replaced without a copy only if it is just as Lockstep wrote it.
rm -rf own && mkdir own
echo '<svg xmlns="http://www.w3.org/2000/svg"><text>by hand</text></svg>' >own/picture.svg
status 0 "$lockstep" export overrun --out own/picture.svg
says err 'picture.svg.~1~'
says own/picture.svg.~1~ 'by hand'
status 0 "$lockstep" export fencing --out own/picture.svg
is_empty err
echo '<!-- my note -->' >>own/picture.svg
status 0 "$lockstep" export overrun --out own/picture.svg
says own/picture.svg.~2~ 'my note'
status 0 "$lockstep" shrink overrun --out own/small.json
sed -i 's/"title": "/&Mine: /' own/small.json
status 0 "$lockstep" shrink overrun --out own/small.json
says own/small.json.~1~ 'Mine: '
status 0 "$lockstep" run own --strict
[ "$(find own -type f | wc -l)" -eq 5 ] || fail "needless copies: $(ls own)"
