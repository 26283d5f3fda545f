#!/usr/bin/env python3
"""Checks histories of shared objects, with many clients or with timeouts, and prints their verdicts and costs.

Exit 1 if a run is undecided, has the wrong verdict, or is rejected before its fault.
"""
import sys

import orders
import timeout_workloads
from order_workloads import Recording


def list_workloads() -> list[orders.Workload]:
    return [(f"{generate.__name__.replace('_', ' ')}, {name}", generate, Recording(clients, 2500, fault, timeout_share))
            for name, clients, timeout_share in (("crowded", 16, 0.0), ("timeouts", 8, 0.01))
            for generate in timeout_workloads.ALL for fault in (False, True)]


if __name__ == "__main__":
    sys.exit(orders.main(list_workloads(), __doc__))
