"""Plays many histories on one server, each in its own pools, because a real server needs seconds for each step."""

import contextlib
import itertools
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from clusters import Cluster, EmulatedCluster, RealCluster
from emulator import MANUAL_CLIENTS, MANUAL_CLOCK, new_emulator
from player import Player, Trial
from real_server import new_server
from states import State, read_rows

# After this time without a write, a step has had its effect. Drains and deployments batch changes for a second.
QUIET_SECONDS = 1.7
QUIET_SECONDS_AFTER_WAKING = 0.3
THREADS = 25
# A real drainer misses the end of an allocation while it batches the moves of any job. So these actions get separate turns.
ENDING = {"finish", "fail", "complete", "down", "purge"}
REAL_CONFIGURATION = {"server": {"num_schedulers": 1, "enable_event_broker": False}}


@dataclass
class Stage:
    """One side of the comparison. With a crowd_size of 1, each history is alone on its server."""

    new_cluster: Callable[[], contextlib.AbstractContextManager[Cluster]]
    servers: int
    crowd_size: int

    @property
    def is_shared(self) -> bool:
        return self.crowd_size > 1

    def play(self, trials: list[Trial]) -> list[list[State]]:
        # A server runs as long as its longest history.
        order = sorted(range(len(trials)), key=lambda index: -len(trials[index].history.steps))
        crowds = [[trials[index] for index in order[first:first + self.crowd_size]] for first in range(0, len(trials), self.crowd_size)]
        with ThreadPoolExecutor(self.servers) as pool:
            runs = dict(zip(order, itertools.chain.from_iterable(pool.map(self._play_together, crowds)), strict=True))
        return [runs[index] for index in range(len(trials))]

    def _play_together(self, trials: list[Trial]) -> list[list[State]]:
        with self.new_cluster() as cluster, ThreadPoolExecutor(THREADS) as pool:
            players = [Player(cluster, f"t{number}-", trial) for number, trial in enumerate(trials)]
            if self.is_shared:
                cluster.add_bystander()
            list(pool.map(Player.add_nodes, players))
            for acting in turns(players):
                if acting[0].next_action() == "gc":
                    cluster.api.call("PUT", "/v1/system/gc")
                list(pool.map(Player.take_step, acting))
                cluster.settle(QUIET_SECONDS)
                if self.is_shared:
                    list(pool.map(cluster.report, cluster.take_missed_reports()))
                    cluster.wake()
                    cluster.settle(QUIET_SECONDS_AFTER_WAKING)
                rows = read_rows(cluster.api)
                for player in acting:
                    player.observe(rows[player.prefix])
            return [player.states for player in players]


def turns(players: list[Player]) -> Iterator[list[Player]]:
    """Yields the players that take their next steps together."""
    is_turn_of_ends = False
    while waiting := [player for player in players if player.next_action()]:
        before_collection = [player for player in waiting if player.next_action() != "gc"]
        if not before_collection:
            yield waiting
        elif acting := [player for player in before_collection if (player.next_action() in ENDING) == is_turn_of_ends]:
            yield acting
        is_turn_of_ends = not is_turn_of_ends


def real_stage(version: str, is_shared: bool) -> Stage:
    @contextlib.contextmanager
    def new_cluster() -> Iterator[Cluster]:
        with new_server(REAL_CONFIGURATION) as server, contextlib.closing(RealCluster(server.port, server.rpc_port, version)) as cluster:
            yield cluster

    # The servers mostly wait.
    return Stage(new_cluster, servers=6, crowd_size=50 if is_shared else 1)


@contextlib.contextmanager
def emulated_stage(program: str, port: int, version: str, is_shared: bool) -> Iterator[Stage]:
    @contextlib.contextmanager
    def new_cluster() -> Iterator[Cluster]:
        with contextlib.closing(EmulatedCluster(emulator.port, version)) as cluster:
            cluster.api.call("POST", "/_emulator/reset", {})
            yield cluster

    with new_emulator(program, version, MANUAL_CLIENTS | MANUAL_CLOCK, port) as emulator:
        yield Stage(new_cluster, servers=1, crowd_size=20 if is_shared else 1)
