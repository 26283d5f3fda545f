"""Copies the stored run of a system with one planted fault, and prints the line that a check must blame."""
import argparse
import sys
from pathlib import Path

import etcd.faults
import sentinel.faults
from editing import Run

FAULTS = {"etcd": etcd.faults.FAULTS, "sentinel": sentinel.faults.FAULTS}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    systems = parser.add_subparsers(dest="system", required=True)
    for system, faults in FAULTS.items():
        options = systems.add_parser(system, help=f"{len(faults)} faults")
        options.add_argument("fault", choices=[fault.__name__ for fault in faults], metavar="FAULT", help="%(choices)s")
        options.add_argument("out", type=Path, help="a new folder for the copy")
    args = parser.parse_args()
    run = Run(Path(__file__).parent / args.system / "run")
    line = next(fault for fault in FAULTS[args.system] if fault.__name__ == args.fault)(run)
    try:
        run.write(args.out)
    except OSError as error:
        sys.exit(f"plant.py: {error}")
    print(line)


if __name__ == "__main__":
    main()
