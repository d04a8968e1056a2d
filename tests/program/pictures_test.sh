# The pictures in the documentation are what the program draws today. To draw one again:
#   ./lockstep export NAME --out docs/pictures/NAME.svg      (NAME-slide.svg: with --for slide)
#   ./lockstep sweep experiments/NAME.json --out docs/pictures/NAME.svg
. "$(dirname "$0")/support.sh"
for picture in "$source_folder"/docs/pictures/*.svg; do
  name=$(basename "$picture" .svg)
  occasion=page
  case $name in *-slide) occasion=slide ;; esac
  if [ -f "$source_folder/experiments/$name.json" ]; then
    status 0 "$lockstep" sweep "$source_folder/experiments/$name.json" --out "$name.svg"
  else
    status 0 "$lockstep" export "${name%-slide}" --for "$occasion" --out "$name.svg"
  fi
  cmp "$picture" "$name.svg" || fail "docs/pictures/$name.svg is out of step"
done
