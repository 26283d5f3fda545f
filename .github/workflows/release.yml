# A tag vVERSION builds the archive, the wheel and the image for x86-64 and aarch64, and the Debian packages for x86-64. It
# tries the first three on both machines, and drafts a release.
name: release
on:
  push:
    tags: ['v*']
  workflow_dispatch:
permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 210
    container:
      image: debian:12
      options: --init --privileged  # the test in a minimal root mounts /proc
    outputs:
      version: ${{ steps.package.outputs.version }}
      sha256: ${{ steps.package.outputs.sha256 }}
    steps:
      - uses: actions/checkout@v7
      - name: The tag names the version
        if: github.ref_type == 'tag'
        run: test "$(./kelpie --version)" = "kelpie ${GITHUB_REF_NAME#v}"
      - run: |
          ./kelpie package
          apt-get install -y -qq --no-install-recommends debootstrap
          bash tests/install/archive_test.sh files out
          bash tests/install/archive_test.sh root out
      - id: package
        run: |
          ./kelpie package --machine aarch64
          version=$(./kelpie --version)
          printf 'version=%s\nsha256<<END\n%s\nEND\n' "${version#* }" "$(cat out/*.sha256)" >>"$GITHUB_OUTPUT"
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: out

  try:
    needs: build
    runs-on: ${{ matrix.runner }}
    strategy:
      matrix:
        runner: [ubuntu-latest, ubuntu-24.04-arm]
        container: ['', 'ubuntu:22.04']  # the runner itself, and a system with glibc 2.35
    container: ${{ matrix.container }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: out
      - uses: ./
        with:
          archive: out/kelpie-${{ needs.build.outputs.version }}-linux-{machine}.tar.gz
          sha256: ${{ needs.build.outputs.sha256 }}
          arguments: tests/install/counter.jsonl --spec tests/install/Counter.tla
      - if: matrix.container == ''
        run: |
          mkdir own
          cp out/*"$(uname -m)".* own
          bash tests/install/archive_test.sh npm own
          python3 -m venv venv
          venv/bin/pip install pytest own/*.whl
          venv/bin/pytest examples/test-runners
      - if: matrix.container == ''
        run: |
          docker load --input own/*.oci.tar
          docker run --rm --init -v "$PWD/tests/install:/work" "localhost/kelpie:$(kelpie --version | cut -d' ' -f2)" \
            check counter.jsonl --spec Counter.tla

  draft:
    needs: try
    if: github.ref_type == 'tag'
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: out
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes out/*
