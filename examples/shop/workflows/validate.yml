name: validate
on:
  pull_request:
  push: {branches: [main]}
jobs:
  validate:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v6
        with: {python-version: "3.11"}
      - run: pip install tools/kelpie_checker-0.1.0-py3-none-manylinux_2_34_x86_64.whl
      - run: |
          python3 -m venv .venv
          .venv/bin/pip install -r requirements.txt
          for i in $(seq 5); do .venv/bin/python shop.py "head/$i"; done
      - run: kelpie check --github --html head/check.html
      - if: failure()
        uses: actions/upload-artifact@v7
        with: {name: runs, path: head}
