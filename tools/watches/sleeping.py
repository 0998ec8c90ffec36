"""Waits until all threads of a server sleep, so that a busy machine does not change a result. It needs Linux."""

import pathlib
import time

LONGEST_WAIT_SECONDS = 20
POLL_SECONDS = 0.01
LOOKS = 2
ACTIVE_STATES = ("R", "D")


def wait_until_asleep(process_id: int) -> None:
    looks, end = 0, time.monotonic() + LONGEST_WAIT_SECONDS
    while looks < LOOKS and time.monotonic() < end:
        time.sleep(POLL_SECONDS)
        looks = looks + 1 if is_asleep(process_id) else 0


def is_asleep(process_id: int) -> bool:
    try:
        threads = [file.read_text() for file in pathlib.Path(f"/proc/{process_id}/task").glob("*/stat")]
    except OSError:
        # A thread has just ended.
        return False
    # The compiler of .NET changes no result.
    return not any(thread.rpartition(")")[2].split()[0] in ACTIVE_STATES for thread in threads if "(.NET Tiered" not in thread)
