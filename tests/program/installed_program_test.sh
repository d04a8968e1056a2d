# An installation names its own program, has no dead links, and has completions and a manual page that match --help.
. "$(dirname "$0")/support.sh"
rm -rf prefix found
unset LOCKSTEP_CATALOGUE
step "$LOCKSTEP_CMAKE" --install "$LOCKSTEP_BUILD" --prefix "$PWD/prefix" --component programs
PATH=$PWD/prefix/bin:$PATH
share=$PWD/prefix/share

# suggests STATUS TEXT ARGUMENTS...
suggests() {
  wanted=$1 text=$2
  shift 2
  status "$wanted" lockstep "$@"
  cat err >>out
  says out "$text"
  if grep -F ./lockstep out; then fail "installed, this says ./lockstep: lockstep $*"; fi
}
suggests 0 "lockstep run" --help
suggests 0 " lockstep export" run overrun
suggests 1 " lockstep explore" shrink fencing --check foreign_release
suggests 0 " lockstep run" sweep gc-pauses --runs 20 --jobs 1
suggests 1 " lockstep explain" explore "$share/lockstep/docs/examples/two-workers.json" --faults pause --max-faults 1 --first --out found

# The manual's paths work in any folder, for whatever is read.
rm -rf docs scenarios
status 0 lockstep course courses/locks --lesson expiry
status 0 lockstep run --quiet scenarios/4-fencing
status 0 lockstep check assignments/ scenarios/4-fencing/fencing.json
status 0 lockstep compare fencing scenarios/4-fencing/fencing.json --runs 2
status 0 lockstep run fencing --with '/algorithm/lua=examples/lua/set-nx-px.lua;/expect=null'
! has_extras || status 0 lockstep choose --ttl 30s --takes docs/examples/jobs.csv --pause docs/examples/gc.log
status 0 lockstep list scenarios
status 2 lockstep course courses/missing
says err 'there is no folder "courses/missing"'
# An output is never one of them, and the user's own file wins.
mkdir -p docs/pictures scenarios/4-fencing
status 0 lockstep export overrun --out docs/pictures/fencing-slide.svg
step test -s docs/pictures/fencing-slide.svg
step cmp "$share/lockstep/docs/pictures/fencing-slide.svg" "$source_folder/docs/pictures/fencing-slide.svg"
echo '{"mine": 1}' >scenarios/4-fencing/fencing.json
status 2 lockstep run scenarios/4-fencing
says err /mine
rm -r docs scenarios

if grep -srnE '^[^/]*"([^"]*[^`"])?\./lockstep' "$source_folder/lab" "$source_folder/viz" "$source_folder/cli" "$source_folder/extras" --include='*.?pp' |
  grep -v 'program_name\.cpp\|manual_page\.cpp'; then fail "use program_name()"; fi

! has_extras || step test -d "$share/lockstep/extras"
step sh "$here/doc_links_test.sh" "$lockstep" "$share/lockstep"
says "$share/lockstep/README.md" '$ lockstep run redlock-pause-after-check'
grep -rhoE '\./lockstep [a-z-]+' "$share/lockstep" --include='*.md' --exclude=installing.md --exclude=CONTRIBUTING.md |
  sort -u >script_commands
printf './lockstep %s\n' test web windows | diff - script_commands || fail "the installed pages say ./lockstep"

# in_bash WORD... and in_zsh WORD...: what the shell offers for the last word, one a line.
cat >complete.bash <<'SCRIPT'
source "$1/bash-completion/completions/lockstep"
COMP_WORDS=(lockstep "${@:2}")
COMP_CWORD=$(($# - 1))
_lockstep lockstep "${COMP_WORDS[-1]}" "${COMP_WORDS[-2]}"
printf '%s\n' "${COMPREPLY[@]}"
SCRIPT
in_bash() { bash complete.bash "$share" "$@"; }
# Completion needs a terminal. A widget inserts all matches into the line, and prints that.
cat >complete.zsh <<'SCRIPT'
zmodload zsh/zpty
cat >.zshrc <<RC
fpath=($1/zsh/site-functions \$fpath)
autoload compinit && compinit -u
insert-all() { _main_complete; compstate[insert]=all; compstate[list]= }
zle -C insert-all complete-word insert-all
report() { zle insert-all; print -rl -- \${(z)BUFFER} >offered; exit }
zle -N report && bindkey '^T' report
print ready
RC
rm -f offered
zpty shell "ZDOTDIR=$PWD zsh -d -i"
zpty -r shell line '*ready*'
zpty -w -n shell "lockstep ${*:2}"$'\C-T'
while zpty -r shell line; do :; done
cat offered
SCRIPT
in_zsh() { timeout 60 zsh complete.zsh "$share" "$@"; }

shells=bash
if command -v zsh >/dev/null; then shells="bash zsh"; fi
# offers FILE WORD...: each shell offers each line of the file.
offers() {
  lines=$1
  shift
  [ -s "$lines" ] || fail "nothing to look for after: lockstep $*"
  for shell in $shells; do
    "in_$shell" "$@" >completions
    if grep -vxFf completions "$lines"; then fail "$shell does not offer these after: lockstep $*"; fi
  done
}
sed 's/\\-/-/g; s/\\&//g' "$share/man/man1/lockstep.1" >page
lockstep --help | sed -n '/^Subcommands/I,/^Examples/s/^  \([a-z][a-z-]*\) .*/\1/p' >commands
offers commands ''
while read -r command <&3; do
  lockstep "$command" --help | grep -E '^ {2,10}-' | sed 's/^ *//; s/  .*//' | grep -oE -- '--[a-z][a-z0-9-]*' | sort -u >options
  offers options "$command" --
  sed -n "/^\.SS lockstep $command\$/,/^\.S[SH] /p" page >section
  says section ".SS lockstep $command"
  grep -vx -- --help options | while read -r option; do says section "$option"; done
done 3<commands
printf '%s\n' gc-pause gc-pauses >names
offers names run gc-
printf '%s\n' fixed free >choices
offers choices explore --timing f

if grep -F ./lockstep page; then fail "the manual page says ./lockstep"; fi
if man --version >/dev/null 2>&1; then
  status 0 man --warnings -M "$share/man" lockstep
  says out "lockstep explore"
  is_empty err
fi
