# One job records the traces, two shards check them, and a last job merges their results.
# Replace OWNER/kelpie@REVISION and the two values of `env` with those of your copy of Kelpie. If that copy is private,
# put a token that may read its releases into the secret KELPIE_TOKEN.
name: conformance
on: [push, pull_request]
permissions:
  contents: read
env:
  KELPIE_ARCHIVE: https://example.com/kelpie-0.1.0-linux-x86_64.tar.gz
  KELPIE_SHA256: CHECKSUM

jobs:
  record:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      # Build your program here, and run it so that it writes its traces into traces/, where kelpie.toml looks for them.
      - uses: actions/upload-artifact@v7
        with:
          name: traces
          path: traces
          if-no-files-found: error

  check:
    needs: record
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: traces
          path: traces
      - id: kelpie
        uses: OWNER/kelpie@REVISION
        with:
          archive: ${{ env.KELPIE_ARCHIVE }}
          sha256: ${{ env.KELPIE_SHA256 }}
          token: ${{ secrets.KELPIE_TOKEN }}
          shard: ${{ matrix.shard }}/2
          coverage: true
      - if: ${{ !cancelled() && steps.kelpie.outputs.json != '' }}
        uses: actions/upload-artifact@v7
        with:
          name: kelpie-${{ matrix.shard }}
          path: |
            ${{ steps.kelpie.outputs.json }}
            ${{ steps.kelpie.outputs.html }}

  # Make this job the required check. It fails too if an earlier job left no result.
  report:
    needs: check
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    permissions:
      actions: read
      contents: read
      security-events: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          pattern: kelpie-*
          path: results
      - id: kelpie
        uses: OWNER/kelpie@REVISION
        with:
          archive: ${{ env.KELPIE_ARCHIVE }}
          sha256: ${{ env.KELPIE_SHA256 }}
          token: ${{ secrets.KELPIE_TOKEN }}
          results: results
          coverage: true
      # A private repository has code scanning only if it pays for it; then remove the last condition.
      - if: ${{ !cancelled() && steps.kelpie.outputs.sarif != '' && !github.event.repository.private }}
        uses: github/codeql-action/upload-sarif@v4
        with:
          sarif_file: ${{ steps.kelpie.outputs.sarif }}
