"""Runs many plays on real servers at once. Each has its own server, and its own process, so that no player waits for another."""

import multiprocessing
import threading
import time
from concurrent.futures import Future, ProcessPoolExecutor

from real_player import Play, play_on_new_server
from timeline_parts import Timeline

# Each takes about 45 MB with its player.
SERVERS_AT_ONCE = 130
SECONDS_BETWEEN_STARTS = 0.4


class PlayFailed(Exception):
    """One real server that fails does not end the other timelines."""


class RealPlays:
    def __init__(self, version: str, slow: float) -> None:
        self.slow = slow
        self._version = version
        self._start_lock = threading.Lock()
        self._processes = ProcessPoolExecutor(SERVERS_AT_ONCE, multiprocessing.get_context("forkserver"))

    def start(self, timeline: Timeline) -> Future[Play]:
        with self._start_lock:
            play = self._processes.submit(play_on_new_server, timeline, self._version, self.slow)
            time.sleep(SECONDS_BETWEEN_STARTS)
        return play

    def close(self) -> None:
        self._processes.shutdown(cancel_futures=True)


def result_of(play: Future[Play]) -> Play:
    if error := play.exception():
        raise PlayFailed(repr(error))
    return play.result()
