# Django's conventions: TestCase, the default cache, and migrations that run once.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_packages
needs_postgres
rm -rf .lockstep store migrated.txt digests.txt
cp -R "$python_examples/postgres/store" "$python_examples/postgres/pytest.ini" .
cp "$source_folder"/tests/application/django_project/*.py .
mv 0002_data.py store/migrations

# migrates TIMES ARGUMENT...
migrates() {
  times=$1
  shift
  : >migrated.txt
  step $pytest -p pytest_django.plugin -s "$@"
  [ "$(wc -l <migrated.txt)" -eq "$times" ] || fail "expected $times migrations with: $*"
  grep -o 'digest [0-9a-f]*' log >>digests.txt
}
migrates 1
migrates 1 -k first --reuse-db
migrates 0 -k first --reuse-db
migrates 1 -k migrated --reuse-db --create-db
echo '# edited' >>store/migrations/0002_data.py
migrates 1 -k first --reuse-db
[ "$(sort -u digests.txt | wc -l)" -eq 1 ] || fail "a test depends on whether it has run the migrations itself"

sed -i 's/CREATE TABLE/CREATE CABLE/' .lockstep/migrations/*
status 1 $pytest -p pytest_django.plugin -k first --reuse-db
says out "rejected the recorded SQL"
migrates 1 -k first --reuse-db

sed -i 's/"Product"/"Missing"/' store/migrations/0002_data.py
status 1 $pytest -p pytest_django.plugin -k first
says out "LookupError: App 'store' doesn't have a 'Missing' model"
