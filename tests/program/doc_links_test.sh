# Relative links and anchors in the documentation resolve, and every page is linked from another.
. "$(dirname "$0")/support.sh"
. "$here/docs_support.sh"

prose() { awk '/^```/ { code = !code; next } !code' "$1"; }

# As GitHub derives them from headings.
anchors() {
  prose "$1" | awk 'sub(/^#+ /, "") {
    name = tolower($0); gsub(/[^a-z0-9 _-]/, "", name); gsub(/ /, "-", name)
    earlier = seen[name]++
    print name (earlier ? "-" earlier : "")
  }'
}

echo README.md >linked
# Those that lie beside the code, the adapters and the examples need no link from another.
other_pages() {
  (cd "$source_folder" && for folder in adapters examples sim algorithms lab viz extras cmake tests; do
    [ ! -d "$folder" ] || find "$folder" \( -name node_modules -o -name '*venv' \) -prune -o -name '*.md' -print
  done)
}

for page in $(pages) $(other_pages); do
  prose "$source_folder/$page" | grep -o '\]([^) ]*)' | sed 's/^..//; s/.$//' | while IFS= read -r link; do
    case $link in
      *://* | mailto:*) continue ;;
      ../../extras/*) has_extras || continue ;;
    esac
    case $link in
      '#'*) target=$source_folder/$page ;;
      *)
        target=$(dirname "$source_folder/$page")/${link%%#*}
        realpath -m --relative-to="$source_folder" "$target" >>linked
        ;;
    esac
    if [ ! -e "$target" ]; then
      echo "$page: no such file: $link"
    elif [ "${link#*#}" != "$link" ] && ! anchors "$target" | grep -qxF -- "${link#*#}"; then
      echo "$page: no such heading: $link"
    fi
  done
done >problems
pages | grep -vxFf linked | sed 's/$/: no page links to it/' >>problems
is_empty problems
