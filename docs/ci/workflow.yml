name: conformance
on: [push, pull_request]
permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    container: debian:12
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2]
    steps:
      - uses: actions/checkout@v4
      # Build your program here, and run it so that it writes its traces.
      - id: kelpie
        uses: OWNER/kelpie@REVISION
        with:
          shard: ${{ matrix.shard }}/2
          coverage: true
      - if: ${{ !cancelled() && steps.kelpie.outputs.json != '' }}
        uses: actions/upload-artifact@v4
        with:
          name: kelpie-${{ matrix.shard }}
          path: |
            ${{ steps.kelpie.outputs.json }}
            ${{ steps.kelpie.outputs.html }}

  report:
    needs: check
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    container: debian:12
    permissions:
      contents: read
      security-events: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          pattern: kelpie-*
          path: results
      - id: kelpie
        uses: OWNER/kelpie@REVISION
        with:
          results: results
          coverage: true
      - if: ${{ !cancelled() && steps.kelpie.outputs.sarif != '' }}
        uses: github/codeql-action/upload-sarif@v3
        with:
          sarif_file: ${{ steps.kelpie.outputs.sarif }}
