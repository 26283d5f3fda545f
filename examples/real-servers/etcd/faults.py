"""Faults for the stored run of etcd. They and their lines are model-labelled."""
from editing import Fault, Line, Run


def id_of(run: Run, file: str) -> str:
    return run.capture(file, r"newRaft (\w+)")


def double_vote(run: Run) -> Line:
    """m1 has voted for m2 in term 7."""
    return run.add_after(run.find("m1.log", "cast MsgVote .* term 7"), r"for \w+", "for " + id_of(run, "m3.log"))


def vote_for_stale_log(run: Run) -> Line:
    """m2 has one entry more than the candidate m1, which here never gets the answer."""
    run.remove(run.find("m1.log", "MsgVoteResp rejection"))
    return run.change(run.find("m2.log", "rejected MsgVote"), "rejected MsgVote from", "cast MsgVote for")


def leader_without_quorum(run: Run) -> Line:
    run.remove(run.find("m2.log", f"MsgVoteResp from {id_of(run, 'm1.log')} at term 3"))
    return run.find("m2.log", "became leader at term 3")


def two_leaders(run: Run) -> Line:
    return run.add_after(run.find("m1.log", "elected leader .* term 3"), r"raft.node: (\w+) elected leader \w+",
                         r"\1 became leader")


def term_lost_in_restart(run: Run) -> Line:
    return run.change(run.find("m3.log", "newRaft .* term: 3,"), "term: 3,", "term: 2,")


def entries_lost_in_restart(run: Run) -> Line:
    """m3 has asked for votes with an entry of term 4."""
    return run.change(run.find("m3.log", "newRaft .* term: 5,"), "lastindex: 29, lastterm: 5",
                      "lastindex: 10, lastterm: 2")


def disk_lost_in_restart(run: Run) -> Line:
    return run.change(run.find("m1.log", "newRaft .* term: 3,"), "term: 3.*]",
                      "term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]")


def follows_a_loser(run: Run) -> Line:
    return run.change(run.find("m3.log", "elected leader .* term 7"), r"leader \w+", "leader " + id_of(run, "m1.log"))


def rejection_counted(run: Run) -> Line:
    return run.change(run.find("m1.log", "MsgVoteResp rejection"), " rejection", "")


def term_skipped(run: Run) -> Line:
    return run.change(run.find("m3.log", "became candidate at term 5"), "term 5", "term 9")


FAULTS: list[Fault] = [double_vote, vote_for_stale_log, leader_without_quorum, two_leaders, term_lost_in_restart,
                       entries_lost_in_restart, disk_lost_in_restart, follows_a_loser, rejection_counted, term_skipped]
