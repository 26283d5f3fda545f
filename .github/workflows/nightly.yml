name: nightly
on:
  schedule:
    - cron: 17 2 * * *
  workflow_dispatch:
permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.stage }}
    runs-on: ubuntu-latest
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        # With -I, a job runs every third or every second test.
        stage: ['long -I 1,,3', 'long -I 2,,3', 'long -I 3,,3', lint, 'sanitized -I 1,,2', 'sanitized -I 2,,2', threads]
    container:
      image: debian:12
      options: --init --privileged  # tests make mount and network namespaces
    env:
      CCACHE_DIR: /var/cache/ccache
    steps:
      - run: apt-get update -qq && apt-get install -y -qq --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/cache/restore@v6
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ccache-${{ github.sha }}
          restore-keys: ccache-
      - run: ./kelpie test nightly ${{ matrix.stage }}
