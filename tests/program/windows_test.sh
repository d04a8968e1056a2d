# The zip for Windows under Wine, in a folder with spaces and Cyrillic letters. Linux's program is the oracle.
. "$(dirname "$0")/support.sh"
for tool in x86_64-w64-mingw32-g++-posix wine Xvfb xdotool openbox; do command -v $tool >/dev/null || exit 77; done
unset LOCKSTEP_CATALOGUE
rm -rf packed wine display "Мои замки"
step "$source_folder/cmake/windows/zip.sh" packed
(cd packed && "$LOCKSTEP_CMAKE" -E tar xf ./*.zip)
mv packed/lockstep-*-x86_64 "Мои замки"

Xvfb -noreset -displayfd 3 -screen 0 1366x768x24 -nolisten tcp 3>display 2>/dev/null &
server=$!
export WINEPREFIX="$PWD/wine" WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe,winedbg.exe=' LC_ALL=C.UTF-8
trap 'wineserver -k; kill $server' EXIT
within_a_minute test -s display
DISPLAY=:$(cat display)
export DISPLAY
openbox >/dev/null 2>&1 &
step wineboot --init
cd "Мои замки" || exit
windows() { wine ./lockstep.exe "$@"; }
digests() { grep -o '"digest":"[0-9a-f]*"'; }
for notice in libimgui-dev libzip-dev libglfw3-dev LGPL-2.1 libcsv-source.tar.gz; do step test -s "licences/$notice"; done

status 0 windows run --json --jobs 2
says out '"file":"share' # and not the checkout's catalogue
digests <out >found
"$lockstep" run --json | digests | cmp - found || fail "the catalogue has other digests"

# A Lua lock beside its scenario, which is named with a backslash.
mkdir "мой опыт"
cp share/lockstep/docs/examples/get-then-del.lua "мой опыт/замок.lua"
write_stories
sed 's/"name": "set-token"/"lua": "замок.lua"/' calm.json >"мой опыт/тихо.json"
status 0 windows run 'мой опыт\тихо.json' --json
says out '"тихо"'
# As the Command Prompt does, this leaves the pattern to the program.
status 0 windows check 'share\lockstep\experiments\locks-*.json'
says out locks-compared

status 0 windows sweep gc-pauses --runs 30 --journal "мой журнал.jsonl"
printf '{"torn' >>"мой журнал.jsonl"
status 0 windows sweep gc-pauses --runs 60 --journal "мой журнал.jsonl" --out "итог 🔒.csv"
step "$lockstep" sweep gc-pauses --runs 60 --out linux.csv
cmp "итог 🔒.csv" linux.csv || fail "a resumed sweep differs from that of Linux"
step "$lockstep" merge "мой журнал.jsonl" --out merged.csv
cmp merged.csv linux.csv || fail "Linux reads the journal differently"

status 1 windows explore 'мой опыт\замок.lua' --first --out "найдено"
says out ownership
status 0 "$lockstep" run "найдено"

cp share/lockstep/assignments/solutions/1-setnx.lua "Вера.lua"
cp share/lockstep/assignments/1-setnx/starter.lua "Олег.lua"
"$LOCKSTEP_CMAKE" -E tar cf "класс.zip" --format=zip "Вера.lua" "Олег.lua"
status 1 windows grade share/lockstep/assignments/1-setnx/exercise.json "класс.zip"
step grep '^Вера  *pass' out
step grep '^Олег  *fail' out

status 2 windows confirm calm.json
says err "needs Linux"
status 2 windows run calm.json --lock-command 'node lock.js'
says err "needs Linux"

# A printed command works in the Command Prompt, with the characters that are special there.
status 0 windows run gc-pause --with '/title="a & b, 100% %OS% (so) ^ this makes it longer than a line"'
sed -n 's/^lockstep export .*/& --out drawn.svg\r/p' out | wine cmd >log
says drawn.svg 'a &amp; b, 100% %OS% (so) ^ this'

has_window() { xdotool search --onlyvisible --name '^Lockstep$' >/dev/null; }
closes() { xdotool key ctrl+q sleep 0.5 && ! has_window; }
# As after a double click: in a console of its own, and from another folder.
(cd .. && wine start /unix "$OLDPWD/lockstep.exe")
within_a_minute has_window
within_a_minute closes

cp calm.json "мой опыт/урок.json"
windows view 'мой опыт\урок.json' &
viewer=$!
within_a_minute has_window
sleep 3
xdotool key ctrl+p sleep 1 type --delay 60 'lab.set /algorithm/ttl=7s'
xdotool sleep 1 key Return sleep 2 key ctrl+s
within_a_minute grep -q '"ttl": "7s"' "мой опыт/урок.json"
says "мой опыт/урок.json" "A calm day"
within_a_minute closes
wait $viewer || fail "the viewer ended with an error"
status 0 "$lockstep" run "мой опыт/урок.json"
