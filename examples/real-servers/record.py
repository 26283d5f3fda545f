"""Records the logs of three members of etcd or Redis Sentinel, while servers are killed and restarted."""
import argparse
import random
import sys
from pathlib import Path

import etcd.recorder
import sentinel.recorder
from processes import RecordingError, supervise

RECORDERS = {"etcd": etcd.recorder.record, "sentinel": sentinel.recorder.record}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("system", choices=RECORDERS)
    parser.add_argument("out", type=Path, help="a new folder for the logs")
    parser.add_argument("--seed", type=int, default=1, help="chooses the faults, but not their timing (default: 1)")
    args = parser.parse_args()
    try:
        args.out.mkdir(parents=True)
        with supervise() as processes:
            RECORDERS[args.system](processes, args.out, random.Random(args.seed))
    except (RecordingError, OSError) as error:
        sys.exit(f"record.py: {error}")


if __name__ == "__main__":
    main()
