# A tag vVERSION builds the archive, the image and the Debian packages, tries the first two, and drafts a release with them.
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
    timeout-minutes: 90
    container:
      image: debian:12
      options: --init --privileged  # the test in a minimal root mounts /proc
    outputs:
      archive: ${{ steps.package.outputs.archive }}
      sha256: ${{ steps.package.outputs.sha256 }}
    steps:
      - uses: actions/checkout@v7
      - name: The tag names the version
        if: github.ref_type == 'tag'
        run: test "$(./kelpie --version)" = "kelpie ${GITHUB_REF_NAME#v}"
      - id: package
        run: |
          ./kelpie package
          echo "archive=$(ls out/*.tar.gz)" >>"$GITHUB_OUTPUT"
          echo "sha256=$(cat out/*.sha256)" >>"$GITHUB_OUTPUT"
      - run: |
          apt-get install -y -qq --no-install-recommends debootstrap
          bash tests/install/archive_test.sh files out
          bash tests/install/archive_test.sh root out
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: out

  try:
    needs: build
    runs-on: ubuntu-latest
    strategy:
      matrix:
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
          archive: ${{ needs.build.outputs.archive }}
          sha256: ${{ needs.build.outputs.sha256 }}
          arguments: tests/install/counter.jsonl --spec tests/install/Counter.tla
      - if: matrix.container == ''
        run: bash tests/install/archive_test.sh npm out
      - if: matrix.container == ''
        run: |
          docker load --input out/*.oci.tar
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
