"""Keeps the result of a test independent of the load of the machine."""

import functools
import resource

FACTORS = 1, 5, 25


def with_enough_time(seconds):
    """For a test of a time limit, whose input never ends, but which must get somewhere before the limit.

    The test takes the limit as an argument. If it fails, it starts again with a longer one. It must not use subTest,
    which records a failure at once.
    """
    def decorate(test):
        @functools.wraps(test)
        def run(self):
            for factor in FACTORS[:-1]:
                try:
                    return test(self, str(factor * seconds))
                except (AssertionError, LookupError, TypeError) as error:  # also a field that is missing or null
                    print(f"  {test.__name__} starts again, after a limit of {factor * seconds} s: {error!r:.300}")
                    self.doCleanups()
                    self.setUp()
            return test(self, str(FACTORS[-1] * seconds))
        return run
    return decorate


def limit_cpu(seconds):
    """A preexec_fn: the process is killed when it has used this CPU time."""
    return lambda: resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds))
