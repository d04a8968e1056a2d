# go get installs the adapter from a folder, a module zip and a git URL, as docs/reference/adapters.md and adapters/README.md say.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_go
not_under_sanitizers
command -v git >/dev/null || exit 77
module=lockstep.invalid/lockstep.git/adapters/go
version=$(sed -n 's/^project(lockstep VERSION \([0-9.]*\).*/\1/p' "$source_folder/CMakeLists.txt")
work=$PWD

# A module cache of its own, filled from the usual one: nothing is downloaded, and nothing is left there.
known=file://$(go env GOMODCACHE)/cache/download
export GOMODCACHE="$work/modules" GOFLAGS="-modcacherw -trimpath" GOSUMDB=off GOTOOLCHAIN=local
export GODEBUG=goindex=0 # Go's index would remember an earlier tree's files under the same version

installs() {
  rm -rf "$GOMODCACHE" project
  mkdir project
  cd project || exit 1
  step go mod init project
  step go get -tool "$module/cmd/lockstep-go@$1"
  says go.mod "$module v$version"
  step go tool lockstep-go -version
  says log "lockstep-go $version"
  cd "$work" || exit 1
}

rm -rf "$GOMODCACHE" project
mkdir project
step go -C project mod init project
step go -C project mod edit -replace "$module=$source_folder/adapters/go" -tool "$module/cmd/lockstep-go"
step env GOPROXY="$known" go -C project mod tidy
step go -C project list tool
says log "$module/cmd/lockstep-go"

rm -rf proxy
step "$source_folder/adapters/go/pack.sh" proxy
export GOPROXY="file://$work/proxy,$known"
installs "v$version"

rm -rf clone
mkdir -p clone/adapters
cp -R "$source_folder/adapters/go" clone/adapters
step git -C clone init
step git -C clone add .
step git -C clone -c user.name=test -c user.email=test@lockstep.invalid commit -m "The adapter"
step git -C clone tag "adapters/go/v$version"
export GOPROXY="$known" GOPRIVATE=lockstep.invalid/lockstep.git GIT_CONFIG_GLOBAL="$work/gitconfig"
rm -f gitconfig
git config --global protocol.allow never
git config --global protocol.file.allow always
git config --global "url.file://$work/clone.insteadOf" https://lockstep.invalid/lockstep
installs HEAD

cd project || exit 1
cp "$source_folder/adapters/go/testdata/probe/main.go" .
step go tool lockstep-go -build .
renews_and_releases "go tool lockstep-go . watchdog" itself
