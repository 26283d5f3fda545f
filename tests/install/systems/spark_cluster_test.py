"""The Spark job on two executors, of which one is killed, has the result of one check. Exit code 77: no micromamba.

usage: spark_cluster_test.py BUILD FOLDER      FOLDER keeps conda-forge's pyspark
"""

import contextlib
import gzip
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[3]
sys.path += [str(SOURCE / "tests"), str(SOURCE / "tests/support")]

from entities.spark.spark_fixture import ACCOUNTS, account_lines, compact_json, findings_of  # noqa: E402

LOOPBACK = {"0100007F", "0000000000000000FFFF00000100007F"}  # as /proc/net writes 127.0.0.1
SETTINGS = {
    "spark.driver.host": "127.0.0.1",
    "spark.driver.bindAddress": "127.0.0.1",
    "spark.ui.enabled": "false",
    "spark.master.rest.enabled": "false",
    "spark.executor.memory": "512m",
    "spark.scheduler.minRegisteredResourcesRatio": "1",
    "spark.cores.max": "2",
}


def processes_of(session):
    """The parent and the words of each living process of the session, by id."""
    found = {}
    for pid in (int(name) for name in os.listdir("/proc") if name.isdigit()):
        with contextlib.suppress(OSError):
            if os.getsid(pid) == session:
                state, parent = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[:2]
                if state != "Z":
                    found[pid] = int(parent), Path(f"/proc/{pid}/cmdline").read_text().split("\0")
    return found


def listening_addresses(pids):
    sockets = set()
    for pid in pids:
        for descriptor in Path(f"/proc/{pid}/fd").glob("*"):
            with contextlib.suppress(OSError):
                sockets.add(os.readlink(descriptor))
    rows = [row.split() for table in Path("/proc/net").glob("tcp*") for row in table.read_text().splitlines()[1:]]
    return {row[1].partition(":")[0] for row in rows if row[3] == "0A" and f"socket:[{row[9]}]" in sockets}


def kill_a_checking_executor(submit):
    """Waits until both executors run, and one of them checks a part."""
    while submit.poll() is None:
        processes = processes_of(submit.pid)
        executors = {pid for pid, (_, words) in processes.items() if "--executor-id" in words}
        pid = next((pid for pid, (_, words) in processes.items() if "--part" in words), None)
        while pid in processes and pid not in executors:
            pid = processes[pid][0]
        if pid in executors and len(executors) == 2:
            addresses = listening_addresses(processes)
            os.kill(pid, signal.SIGKILL)
            assert addresses and addresses <= LOOPBACK, f"Spark listens on {addresses}"
            return
        time.sleep(0.05)
    raise AssertionError("the job ended before an executor could be killed")


def run_job(prefix, work, arguments):
    home = next(prefix.glob("lib/python3*/site-packages/pyspark"))
    environment = {
        "PATH": f"{prefix}/bin:/usr/bin:/bin", "HOME": str(work), "TMPDIR": str(work), "SPARK_HOME": str(home),
        "JAVA_HOME": str(prefix / "lib/jvm"), "SPARK_SCALA_VERSION": "2.13", "SPARK_LOCAL_DIRS": str(work),
        "SPARK_LOCAL_IP": "127.0.0.1", "SPARK_LOCAL_HOSTNAME": "127.0.0.1", "PYSPARK_PYTHON": f"{prefix}/bin/python",
        # The optimizing compiler would cost more than so short a job.
        "JAVA_TOOL_OPTIONS": f"-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djava.io.tmpdir={work}"}
    script = shutil.copy(SOURCE / "python/kelpie/spark.py", work)  # alone, as in cluster mode
    command = [home / "bin/spark-submit", "--master", "local-cluster[2,1,512]",
               *(f"--conf={name}={value}" for name, value in SETTINGS.items()), script]
    with open(work / "out", "w") as out, open(work / "spark.log", "w") as log:
        submit = subprocess.Popen([*command, *arguments], cwd=work, env=environment, stdin=subprocess.DEVNULL,
                                  stdout=out, stderr=log, start_new_session=True)
    try:
        kill_a_checking_executor(submit)
        return submit.wait(900)
    except BaseException:
        print((work / "spark.log").read_text()[-6000:], (work / "out").read_text()[-3000:])
        raise
    finally:
        while left := processes_of(submit.pid):
            for pid in left:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)
            time.sleep(0.1)
        submit.wait()
        shutil.rmtree(home / "work", ignore_errors=True)


def main(build, folder):
    if shutil.which("micromamba") is None:
        print("skipped: micromamba is not on the PATH")
        return 77
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    signal.signal(signal.SIGALRM, lambda *_: sys.exit("FAILED: the test has taken 25 minutes"))
    signal.alarm(1500)  # before ctest would kill this process alone
    prefix = folder / "conda"
    if not (prefix / "lib/jvm").is_dir():
        verb = "install" if (prefix / "conda-meta").is_dir() else "create"
        subprocess.run(["micromamba", verb, "-q", "-y", "-p", prefix, "--override-channels", "-c", "conda-forge",
                        "pyspark=4.1", "openjdk=17"], check=True)
    with tempfile.TemporaryDirectory() as temporary:
        work = Path(temporary)
        archive = subprocess.run(["bash", SOURCE / "command/package/archive.sh", build, work], check=True, text=True,
                                 stdout=subprocess.PIPE).stdout.strip()
        lines, faults = account_lines(100_000, fault_share=0.002, fee_share=0.0002)
        files = {"logs/app.log.1": compact_json(lines[10_000:20_000]) + '{"note":"\ufffd","op":"heartbeat"}\n',
                 "logs/app.log": compact_json(lines[20_000:]) + '{"op":"clo'}
        faults = [number + (number > 20_000) for number in faults]
        for name, text in {**ACCOUNTS, **files}.items():
            (work / name).parent.mkdir(exist_ok=True)
            (work / name).write_text(text, encoding="utf-8")
        (work / "logs/app.log.2.gz").write_bytes(gzip.compress(compact_json(lines[:10_000]).encode()))
        one = subprocess.run([build / "bin/kelpie-checker", "check", "logs", "--map", "spec/M.tla", "--json"], cwd=work,
                             stdout=subprocess.PIPE)
        url = work.as_uri() + "/"
        exit_code = run_job(prefix, work, [url + "logs/app.log*", "--map", url + "spec/M.tla", "--parts", "4",
                                           "--archive", archive, "--save-json", url + "job.json",
                                           "--write-failures", url + "failures.jsonl"])
        print((work / "out").read_text()[:3000])
        assert exit_code == one.returncode == 1, (exit_code, one.returncode)
        assert "Lost executor" in (work / "spark.log").read_text(), "Spark has not missed the executor"
        found = findings_of(json.loads((work / "job.json").read_text().replace(url, "")))
        expected = json.loads(re.sub(r"; the history ends at byte \d+", "", one.stdout.decode()))
        assert found == findings_of(expected), "the job and one check differ"
        assert len((work / "failures.jsonl").read_text().splitlines()) == len(faults)
        assert [failure["index"] for failure in found["entities"]["failures"]] == faults
    print(f"the job and one check have found the same {len(faults)} faults")
    return 0


if __name__ == "__main__":
    sys.exit(main(*(Path(word).resolve() for word in sys.argv[1:])))
