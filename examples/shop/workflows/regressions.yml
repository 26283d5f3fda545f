name: regressions
on:
  pull_request:
  push: {branches: [main]}
jobs:
  regressions:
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
      - run: |
          git worktree add --detach ../base-tree "$BASE"
          for tree in ../base-tree .; do
            (cd "$tree" && python3 -m venv .venv && .venv/bin/pip install -r requirements.txt)
          done
          for i in $(seq 20); do
            ../base-tree/.venv/bin/python ../base-tree/shop.py "base/$i"
            .venv/bin/python shop.py "head/$i"
          done
      - run: kelpie diff --html diff.html
      - if: failure()
        uses: actions/upload-artifact@v7
        with: {name: diff, path: diff.html}
