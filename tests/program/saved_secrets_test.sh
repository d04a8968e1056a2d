# The saved failures of Python and Node.js hold none of the usual secrets, and still replay.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_packages
needs_postgres
needs_node
not_under_sanitizers
rm -rf .lockstep
cp "$source_folder"/tests/application/secrets/*.* .
ln -sfn "$node_examples/node_modules" node_modules
echo '[pytest]' >pytest.ini
export MAIL_API_KEY=QZQZ-environment-QZQZ

status 1 $pytest test_secrets.py
status 1 node --test secrets.test.mjs
! grep -ro '.\{0,60\}QZQZ.\{0,30\}' .lockstep >&2 || fail "a secret was saved"
for text in "token=1234567890" "holder-a1b2c3" "('ann', '[secret " "concat('b', 'ob')"; do
  says .lockstep/services-*.json "$text"
done
for page in .lockstep/*.html; do says "$page" "[secret "; done
says .lockstep/.gitignore '*'

status 1 $pytest "--lockstep-replay=$(echo .lockstep/services-*.json)"
says out "The final check fails"
says out QZQZ
status 1 $pytest "--lockstep-replay=$(echo .lockstep/lock-*.json)"
says out "breaks the obligation"
status 1 env LOCKSTEP_REPLAY="$(echo .lockstep/node-*.json)" node --test secrets.test.mjs
says out "The final check fails"
! grep -rl QZQZ .lockstep >&2 || fail "a replay has saved a secret"
