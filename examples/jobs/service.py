"""usage: service.py LOG [CHANGE]

Four threads take jobs from a table in SQLite, and write an ordinary log. CHANGE plants a regression of CHANGES.
"""
import logging
import os
import random
import sqlite3
import sys
import threading
import time

CHANGES = ("extra_retry", "changed_order", "starved_worker", "slower_step", "slow_tail", "no_repair", "larger_batch",
           "dies_early")
JOB_COUNT = 80


class Service:
    def __init__(self, change: str) -> None:
        self.change = change
        self.lock = threading.Lock()
        self.database = sqlite3.connect(":memory:", check_same_thread=False)
        self.database.execute("CREATE TABLE jobs (id TEXT, state TEXT)")
        self.database.executemany("INSERT INTO jobs VALUES (?, 'queued')",
                                  [(f"{random.getrandbits(40):010x}j",) for _ in range(JOB_COUNT)])

    def claim(self, worker: str) -> list[str]:
        size = random.choice((2, 5) if self.change == "larger_batch" else (2, 3))
        with self.lock, self.database:
            query = "UPDATE jobs SET state = 'taken' WHERE id IN (SELECT id FROM jobs WHERE state = 'queued' LIMIT ?)"
            jobs = [row[0] for row in self.database.execute(query + " RETURNING id", (size,))]
        if jobs:
            logging.info("event=claim worker=%s size=%d", worker, size)
        return jobs

    def step(self, event: str, job: str, milliseconds: float) -> None:
        time.sleep(milliseconds * random.uniform(0.9, 1.1) / 1000)
        logging.info("event=%s job=%s", event, job)

    def run(self, worker: str, job: str) -> None:
        logging.info("event=start worker=%s job=%s", worker, job)
        for _ in range((random.random() < 0.1) * (2 if self.change == "extra_retry" else 1)):
            self.step("retry", job, 8)
        self.step("fetch", job, 120 if self.change == "slow_tail" and random.random() < 0.12 else 10)
        for event in ("enrich", "validate") if self.change == "changed_order" else ("validate", "enrich"):
            self.step(event, job, 8 * (1.3 if (self.change, event) == ("slower_step", "enrich") else 1))
        if random.random() < 0.04 and self.change != "no_repair":
            self.step("repair", job, 8)
        with self.lock, self.database:
            self.database.execute("UPDATE jobs SET state = 'done' WHERE id = ?", (job,))
            [(done_count,)] = self.database.execute("SELECT count(*) FROM jobs WHERE state = 'done'")
        if self.change == "dies_early" and done_count > JOB_COUNT * 0.6:
            os._exit(1)
        self.step("finish", job, 6)

    def work(self, worker: str) -> None:
        while jobs := self.claim(worker):
            for job in jobs:
                self.run(worker, job)
            if (self.change, worker) == ("starved_worker", "w4"):
                time.sleep(0.4)


def main(log: str, change: str = "") -> None:
    logging.basicConfig(filename=log, filemode="w", level=logging.INFO, format="%(asctime)s %(levelname)s %(message)s")
    service = Service(change)
    threads = [threading.Thread(target=service.work, args=(f"w{number}",)) for number in range(1, 5)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    logging.info("event=exit")


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3) or not set(sys.argv[2:]) <= set(CHANGES):
        sys.exit(f"{__doc__}\nCHANGES: {', '.join(CHANGES)}")
    main(*sys.argv[1:])
