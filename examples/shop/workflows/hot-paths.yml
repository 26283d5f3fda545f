name: hot-paths
on:
  pull_request:
  push: {branches: [main]}
jobs:
  hot-paths:
    if: ${{ !github.event.created }}
    runs-on: ubuntu-latest
    env:
      BASE: ${{ github.event_name == 'push' && github.event.before || 'origin/main' }}
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}
      - if: github.event.forced
        run: git fetch origin "$BASE"
      - uses: actions/setup-python@v6
        with: {python-version: "3.11"}
      - run: pip install tools/kelpie_checker-0.1.0-py3-none-manylinux_2_34_x86_64.whl
      - run: sudo apt-get update && sudo apt-get install -y valgrind
      - run: kelpie bench --against "$BASE" --html bench.html
      - if: failure()
        uses: actions/upload-artifact@v7
        with: {name: bench, path: bench.html}
