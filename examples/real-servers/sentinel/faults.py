"""Faults for the stored run of the sentinels. They and their lines are model-labelled."""
from editing import Fault, Line, Run


def id_of(run: Run, file: str) -> str:
    return run.capture(file, r"Sentinel ID is (\w+)")


def double_vote(run: Run) -> Line:
    """s1 and s3 both ask for votes in epoch 3, and s2 has chosen s3."""
    return run.add_after(run.find("s2.log", r"vote-for-leader \w+ 3$"), r"\w+ 3$", id_of(run, "s1.log") + " 3")


def epoch_goes_back(run: Run) -> Line:
    return run.add_after(run.find("s3.log", "new-epoch 4"), "4$", "2")


def epoch_reused(run: Run) -> Line:
    return run.change(run.find("s2.log", "new-epoch 4"), "4$", "3")


def vote_in_old_epoch(run: Run) -> Line:
    """s2 has asked for votes in epoch 2, in which s3 has not voted."""
    return run.add_after(run.find("s3.log", "new-epoch 3"), r"\+new.*", f"+vote-for-leader {id_of(run, 's2.log')} 2")


def vote_never_cast(run: Run) -> Line:
    run.remove(run.find("s3.log", r"vote-for-leader \w+ 4$"))
    return run.find("s2.log", "voted for .* 4$")


def elected_alone(run: Run) -> Line:
    run.remove(run.find("s2.log", "voted for .* 4$"))
    return run.find("s2.log", r"\+elected-leader")


def loser_takes_over(run: Run) -> Line:
    """s1 has only its own vote in epoch 3."""
    return run.add_after(run.find("s1.log", id_of(run, "s2.log") + " voted for .* 3$"), "# .*", "# +elected-leader")


def switch_to_unpromoted(run: Run) -> Line:
    bystander = run.capture("s1.log", r"\+slave-reconf-sent slave \S+:(\d+)")
    return run.change(run.find("s2.log", "switch-master"), r"\d+$", bystander)


def master_lost_in_restart(run: Run) -> Line:
    first = run.capture("s1.log", r"\+monitor .* (\d+) quorum")
    return run.change(run.find("s1.log", rf"\+monitor .* (?!{first})\d+ quorum"), r"\d+ quorum", f"{first} quorum")


FAULTS: list[Fault] = [double_vote, epoch_goes_back, epoch_reused, vote_in_old_epoch, vote_never_cast, elected_alone,
                       loser_takes_over, switch_to_unpromoted, master_lost_in_restart]
