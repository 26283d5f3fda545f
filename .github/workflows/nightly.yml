name: nightly
on:
  schedule:
    - cron: 17 2 * * *
  workflow_dispatch:
permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.slice }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        slice: [extended, laws, tables, examples, servers, mutants, seeds, torture-gaps, torture-long, torture-hosts, debian13,
                compilers, aarch64, spark, threads, lint, sanitized-1, sanitized-2, sanitized-3, sanitized-4, sanitized-5,
                sanitized-6]
    container:
      image: debian:12
      options: --init --privileged  # tests make mount and network namespaces
    env:
      CCACHE_DIR: /var/cache/ccache
      CCACHE_MAXSIZE: 500M
    steps:
      - run: apt-get update -qq && apt-get install -y -qq --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/cache@v6
        with:
          path: ${{ env.CCACHE_DIR }}
          key: nightly-${{ matrix.slice }}-${{ github.sha }}
          restore-keys: |
            nightly-${{ matrix.slice }}-
            ccache-
      - if: contains(fromJSON('["extended", "compilers", "spark"]'), matrix.slice)  # they use conda-forge's programs
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: ./kelpie test nightly ${{ matrix.slice }}
