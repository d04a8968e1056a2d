# `choose` answers for the system files of every release, and ignores none of their keys.
. "$(dirname "$0")/released_support.sh"
case "${CXXFLAGS:-}" in *sanitize*) exit 77 ;; esac # thousands of runs

for file in "$released"/*/system-*.json; do
  enter "$(basename "$(dirname "$file")")"
  case $file in
    */2506326/system-scheduled.json) wanted=2 ;; # its three measurements are too few for a verdict
    */a2303824/system-leader.json) wanted=1 ;;   # no lock meets its "tolerate": "never"
    *) wanted=0 ;;
  esac
  status "$wanted" "$lockstep" choose "$(basename "$file")" --json
  for field in answer jobs_a_month locks sensitive_to watch; do says out "\"$field\""; done
  sed -n 's/^  "\([a-z_]*\)".*/\1/p' "$file" >keys
  while read -r key; do
    sed "s/^  \"$key\": .*[^,]/  \"$key\": \"nonsense\"/" "$file" >broken.json
    status 2 "$lockstep" choose broken.json
    says err "$key"
  done <keys
done
