# Questions from papers and public threads: each takes one short file, passes strictly, and gives a chart.
. "$(dirname "$0")/support.sh"
for file in "$source_folder"/tests/program/questions/*.json; do
  [ "$(wc -l <"$file")" -le 30 ] || fail "$file has more than 30 lines"
  step "$lockstep" sweep "$file" --strict --out chart.svg
  says chart.svg "Workload:"
done
