# Files as Windows saves them give the clean file's result, and a folder leaves out no scenario silently.
. "$(dirname "$0")/support.sh"
rm -rf folder
mkdir folder
write_stories
cp calm.json folder/

for name in LOUD.JSON notepad.json.txt; do
  cp disappointed.json "folder/$name"
  status 1 "$lockstep" run folder
  says out "${name%%.*}"
  rm "folder/$name"
done

# Links: to a folder elsewhere, to the folder itself and to its parent. The printed commands work.
rm -rf 'my tests'
mkdir 'my tests' && cp disappointed.json 'my tests/'
ln -s '../my tests' 'folder/a link' && ln -s . folder/again && ln -s .. folder/up
status 1 "$lockstep" run folder
says out '2 scenarios'
eval "set -- $(sed -n 's/^Full report: [^ ]* //p' out)"
status 1 "$lockstep" "$@"
rm -r 'my tests' 'folder/a link'
ln -s gone.json folder/broken.json
status 2 "$lockstep" run folder
rm folder/broken.json

mkdir folder/locks && cp "$source_folder/docs/examples/get-then-del.lua" folder/locks/mine.lua
for separator in / "\\\\\\\\"; do
  sed "s|\"name\": \"set-token\"|\"lua\": \"locks${separator}mine.lua\"|" calm.json >folder/calm.json
  status 0 "$lockstep" run folder/calm.json --json
  if [ "$separator" = / ]; then mv out expected; else cmp out expected || fail "a backslash gives another result"; fi
done
says folder/calm.json 'locks\\mine.lua'

echo '{"lockstep_view": 1, "scenario": "calm.json"}' >calm.view.json
status 2 "$lockstep" run calm.view.json
says err 'found a view file'

for name in typed.txt commented.jsonc bare calm.json.bak; do cp disappointed.json "folder/$name"; done
echo 'What these scenarios show' >folder/README.txt
for command in run check sweep; do
  "$lockstep" $command folder >out 2>err || [ $command = sweep ] || fail "$command" # which finds no experiment there
  for name in typed.txt commented.jsonc bare; do says err "folder/$name\" is left out"; done
  if grep -e README -e bak err; then fail "$command warns of a file that is no scenario, or of a backup"; fi
done

sed 's/A calm day/Тихий день 🔒/' calm.json >titled.json
"$lockstep" run titled.json --json >expected
says expected 'Тихий день 🔒'
mv titled.json clean
for encoding in UTF-16LE UTF-16BE; do
  { printf '\357\273\277' && cat clean; } | iconv -f UTF-8 -t $encoding >titled.json
  "$lockstep" run titled.json --json | cmp - expected || fail "$encoding gives another result"
done

status 0 "$lockstep" export calm.json --out FIGURE.SVG
says FIGURE.SVG '<svg'
status 0 "$lockstep" sweep calm.json --runs 2 --out TABLE.CSV --out Chart.Svg
says Chart.Svg '<svg'
says TABLE.CSV ','

path='C:\Users\vera\Documents\Distributed systems\Week 5\The paused holder\missing.json'
status 2 "$lockstep" run "$path"
says err "\"$path\""
