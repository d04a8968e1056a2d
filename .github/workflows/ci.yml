# Tests every push and pull request, and exhaustively once a week or on request. Builds the downloads, and attaches
# them to a release for a tag such as v0.8.0. When main has passed, publishes the site that was tested; in the repository's
# settings, Pages must use GitHub Actions.
name: Test and publish

on:
  push:
  pull_request:
  workflow_dispatch:
    inputs:
      exhaustive:
        description: Also run the exhaustive tests
        type: boolean
        default: false
  schedule:
    - cron: "17 3 * * 0"

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}

env:
  CCACHE_DIR: /var/cache/ccache
  LOCKSTEP_YES: "1"

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    container:
      image: debian:12
      # Some tests check that no process is left behind, so orphans must be reaped. A fresh system needs mounts.
      options: --init ${{ (github.event_name == 'schedule' || inputs.exhaustive) && '--privileged' || '' }}
    steps:
      - run: apt-get -q update && apt-get -q install -y --no-install-recommends ca-certificates ccache curl git procps zstd
      - uses: actions/checkout@v6
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/cache@v4
        with:
          path: |
            /var/cache/ccache
            /root/.cache/lockstep/oracles
          key: test-${{ github.sha }}
          restore-keys: test-
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/setup-go@v6
        with:
          go-version-file: adapters/go/go.mod
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: |
          curl -fsS https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/3.10.3/apache-maven-3.10.3-bin.tar.gz | tar -xz -C /opt
          echo /opt/apache-maven-3.10.3/bin >>"$GITHUB_PATH"
      - run: .ci/run ${{ (github.event_name == 'schedule' || inputs.exhaustive) && '--exhaustive' || '' }}
        env:
          HOME: /root # Firefox refuses to run as root in the runner's home folder, which is another user's
      - run: .ci/oracles
        if: github.event_name != 'schedule' && !inputs.exhaustive
        env:
          HOME: /root
      - uses: actions/upload-pages-artifact@v5
        if: github.ref == 'refs/heads/main'
        with:
          path: build/web/site
      - run: tar -C build/web -czf "lockstep-$(./lockstep --version | cut -d ' ' -f 2)-site.tar.gz" site
      - uses: actions/upload-artifact@v4
        with:
          name: lockstep-site
          path: lockstep-*-site.tar.gz

  # The README's commands as an ordinary user.
  systems:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - {name: debian, image: "debian:13"}
          - {name: ubuntu, image: "ubuntu:24.04"}
          - {name: conda, image: "debian:13", options: --conda}
    container:
      image: ${{ matrix.image }}
      options: --init
    steps:
      - run: apt-get -q update && apt-get -q install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v6
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: .ci/fresh-system here ${{ matrix.options }} >digests.txt
      - uses: actions/upload-artifact@v4
        with:
          name: digests-${{ matrix.name }}
          path: digests.txt

  same-digests:
    needs: systems
    runs-on: ubuntu-latest
    steps:
      - uses: actions/download-artifact@v4
        with:
          pattern: digests-*
      - run: diff --from-file digests-*/digests.txt

  # No other job needs this one, and its failure does not fail the workflow.
  macos:
    needs: systems
    runs-on: macos-latest
    continue-on-error: true
    timeout-minutes: 60
    defaults:
      run:
        shell: bash -elo pipefail {0}
    steps:
      - uses: actions/checkout@v6
      - uses: mamba-org/setup-micromamba@v3
        with:
          environment-file: environment.yml
      - uses: actions/download-artifact@v4
        with:
          name: digests-debian
      - run: ./lockstep run --json | grep -o '"digest":"[^"]*"' | diff - digests.txt
      - run: ./lockstep view fencing --screenshot fencing.png

  windows-zip:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - run: apt-get -q update && apt-get -q install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v6
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: .ci/toolchain g++ cmake
      - run: ./lockstep windows zip
      - uses: actions/upload-artifact@v4
        with:
          name: lockstep-windows
          path: zip

  # On the oldest release that it is for, and without MPI, which has to be that of the user's cluster.
  archive:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - run: apt-get -q update && apt-get -q install -y --no-install-recommends ca-certificates ccache git patchelf zstd
      - uses: actions/checkout@v6
      - uses: actions/cache@v4
        with:
          path: /var/cache/ccache
          key: archive-${{ github.sha }}
          restore-keys: archive-
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: .ci/toolchain
      - run: ./lockstep --optimised generate man >/dev/null # builds the program alone
      - run: cmake/packages/pack.sh archive build/release
      - run: ./lockstep export overrun --out overrun.png # adds the viewer
      - run: cmake/archive.sh build/release archive
      - uses: actions/upload-artifact@v4
        with:
          name: lockstep
          path: archive

  archive-runs:
    needs: archive
    runs-on: ubuntu-latest
    strategy:
      matrix:
        image: ["debian:12", "debian:13"]
    container:
      image: ${{ matrix.image }}
      options: --init
    steps:
      - run: apt-get -q update && apt-get -q install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v6
        with:
          path: source
      - uses: actions/download-artifact@v4
        with:
          name: lockstep
      - run: source/.ci/fresh-system here --archive="$(realpath lockstep-*.tar.gz)"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: source/.ci/toolchain python3 node
      - run: python3 -m venv venv && venv/bin/pip install ./*.whl && venv/bin/lockstep run
      - run: npm install ./*.tgz && npx --no lockstep run

  release:
    needs: [test, archive-runs, windows-zip]
    if: github.event_name == 'push' && startsWith(github.ref, 'refs/tags/v')
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          pattern: lockstep*
          merge-multiple: true
      - name: The tag is the program's version
        run: test -f "lockstep-${GITHUB_REF_NAME#v}-x86_64.tar.gz"
      - run: sha256sum lockstep* >SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See docs/installing.md and docs/upgrading.md." lockstep* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  deploy:
    needs: test
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
