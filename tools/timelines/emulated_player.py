"""Plays timelines on NomadNodes, with a manual clock and its own simulated clients."""

import contextlib
from collections.abc import Iterator

from chance import Json
from durations import START_DELAY, STOP_DELAY, shared_settings
from emulator import MANUAL_CLOCK, EmulatorAgents, new_emulator, port_of
from http_api import Api, ApiError
from timeline_parts import Timeline
from timeline_player import TimelinePlayer

SIMULATION = {
    "Seed": "1",
    "UseJobTimes": "true",
    # The players purge nodes to skip IDs, and these nodes must stay away.
    "RejoinAfterPurge": "false",
    "BatchDuration": "1000h",
    "DrainDelay": "10ms",
    "StartDelay": f"{START_DELAY}s",
    "StopDelay": f"{STOP_DELAY}s",
}


class EmulatedPlayer(TimelinePlayer):
    """Plays one timeline after another on its cluster."""

    def __init__(self, api: Api, version: str, slow: float) -> None:
        super().__init__(api, version, slow)
        self.second = 0
        self.last_index = 0
        self._saved_second = 0

    def begin(self, timeline: Timeline, skipped_ids: int = 0, skew: float = 0.0) -> None:
        """Each number of skipped_ids gives other random IDs. Work takes skew seconds longer to become healthy or to finish."""
        # The server can have closed the connection while it was idle.
        self.api.close()
        self.api.call("POST", "/_emulator/reset", {})
        self.second, self._skew = 0, skew
        if skipped_ids:
            for node in self.api.call("PUT", "/_emulator/nodes", {"Fill": True, "Nodes": [{}] * skipped_ids})["Nodes"]:
                self.api.call("PUT", f"/v1/node/{node['ID']}/purge")
        self.add_first_nodes(timeline)

    def wait_until(self, second: int) -> None:
        self.last_index = self.api.call("POST", "/_emulator/clock/advance", {"By": f"{(second - self.second) * self.slow}s"})["Index"]
        self.second = second

    def save(self) -> None:
        self.api.call("PUT", "/_emulator/snapshots/saved")
        self._saved_second = self.second

    def restore(self) -> None:
        self.api.call("POST", "/_emulator/snapshots/saved/restore")
        self.second = self._saved_second

    def _add(self, node: Json) -> None:
        EmulatorAgents(self.api).register(node | {"Status": "ready"})

    def _set_silent(self, node_id: str, is_silent: bool) -> None:
        self._control(f"{node_id}/silence", {"Silent": is_silent})

    def _fail(self, node_id: str, job: str) -> None:
        self._control(f"{node_id}/client", {"Step": "set", "Job": job, "ClientStatus": "failed"})

    def _control(self, path: str, body: Json) -> None:
        """While a timeline is drawn, a step can concern a node that was collected."""
        response, text = self.api.ask("PUT", "/_emulator/node/" + path, body)
        if response.status not in (200, 404):
            raise ApiError(f"PUT /_emulator/node/{path}: {response.status} {text}")


@contextlib.contextmanager
def emulated_players(program: str, version: str, slow: float, count: int) -> Iterator[list[EmulatedPlayer]]:
    """The players have separate clusters of one process."""
    simulation = SIMULATION | {name: value for _, name, value in shared_settings(slow)}
    settings = {"Simulation:" + name: value for name, value in simulation.items()} | {"Journal:Capacity": "0", "Log:Level": "error"}
    # Its clock is manual, so it can give way to the real servers.
    with new_emulator(program, version, settings | MANUAL_CLOCK, has_low_priority=True) as emulator, contextlib.ExitStack() as stack:
        apis = [stack.enter_context(contextlib.closing(Api(emulator.port)))]
        for number in range(1, count):
            cluster = apis[0].call("POST", f"/_emulator/clusters/c{number}", {"Port": 0})
            apis.append(stack.enter_context(contextlib.closing(Api(port_of(cluster["Address"])))))
        yield [EmulatedPlayer(api, version, slow) for api in apis]
