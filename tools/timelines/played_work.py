"""Decides what the client of a real server does with an allocation as time passes. The times are those of time.time()."""

import datetime
import math
from dataclasses import dataclass, field
from typing import NamedTuple

from chance import Json
from durations import NANOSECONDS, START_DELAY, STOP_DELAY
from rpc import binary_time

DEFAULT_MIGRATE = {"MinHealthyTime": 10 * NANOSECONDS}


@dataclass
class Moment:
    """Also notes the earliest time that was asked for and is still to come."""

    now: float
    next_event: float = math.inf

    def has_reached(self, time: float | None) -> bool:
        if time is None:
            return False
        if time > self.now:
            self.next_event = min(self.next_event, time)
        return time <= self.now


class Health(NamedTuple):
    is_healthy: bool
    time: float


class End(NamedTuple):
    status: str
    time: float


@dataclass
class Work:
    """What a client knows of an allocation."""

    id: str
    node_id: str
    job: str
    version: int = -1
    group: Json = field(default_factory=dict)
    deployment_id: str = ""
    previous_id: str = ""
    starts_at: float | None = None
    watched_since: float = 0.0
    health: Health | None = None
    stops_at: float | None = None
    end: End | None = None
    reconnected_at: float | None = None
    reported: Json | None = None

    @property
    def has_reported_end(self) -> bool:
        return self.reported is not None and self.reported["ClientStatus"] != "running"

    def learn(self, version: int, allocation: Json, now: float) -> None:
        """An allocation that an update in place has put into another deployment must become healthy again."""
        self.version, self.group, self.previous_id = version, allocation["Job"]["TaskGroups"][0], allocation.get("PreviousAllocation", "")
        if self.deployment_id != allocation.get("DeploymentID", ""):
            self.deployment_id, self.watched_since, self.health = allocation.get("DeploymentID", ""), now, None

    def advance(self, rows: dict[str, Json], moment: Moment) -> bool:
        """Returns whether there is something to report. A client also stops, and reports, work that the server has forgotten."""
        row, previous = rows.get(self.id), rows.get(self.previous_id)
        if self.stops_at is None and (row is None or row["DesiredStatus"] != "run"):
            self.stops_at = moment.now + STOP_DELAY
        awaits_previous = previous and previous["DesiredStatus"] != "run" and previous["ClientStatus"] in ("pending", "running")
        if self.starts_at is None and self.stops_at is None and not awaits_previous:
            self.starts_at = moment.now + START_DELAY
        self.end = self.end or self._end_at(moment)
        self.health = self.health or self._health_at(moment)
        return self.end is not None or (moment.has_reached(self.starts_at) and row is not None and row["ClientStatus"] != "lost")

    def update(self) -> Json:
        status = self.end.status if self.end else "running"
        task = {
            "State": "dead" if self.end else "running",
            "Failed": status == "failed",
            "StartedAt": go_time(self.starts_at),
            "FinishedAt": go_time(self.end.time if self.end else None),
            "Events": [{"Type": "Reconnected", "Time": int(self.reconnected_at * NANOSECONDS)}] if self.reconnected_at else [],
        }
        health = {"Healthy": self.health.is_healthy, "Timestamp": go_time(self.health.time)} if self.health else None
        return {"ID": self.id, "NodeID": self.node_id, "ClientStatus": status, "TaskStates": {"t": task}, "DeploymentStatus": health}

    def _end_at(self, moment: Moment) -> End | None:
        config = self.group["Tasks"][0]["Config"]
        if self.starts_at and "run_for" in config:
            exits_at = self.starts_at + float(config["run_for"].removesuffix("s"))
            if moment.has_reached(exits_at):
                return End("failed" if config.get("exit_code") else "complete", exits_at)
        return End("complete", moment.now) if moment.has_reached(self.stops_at) else None

    def _health_at(self, moment: Moment) -> Health | None:
        if not self.group.get("Update"):
            return None
        if self.end:
            return Health(False, moment.now)
        rule = self.group["Update"] if self.deployment_id else self.group.get("Migrate") or DEFAULT_MIGRATE
        if self.starts_at and moment.has_reached(max(self.starts_at, self.watched_since) + rule["MinHealthyTime"] / NANOSECONDS):
            return Health(True, moment.now)
        return None


def go_time(time: float | None) -> bytes:
    return binary_time(None if time is None else datetime.datetime.fromtimestamp(time, datetime.timezone.utc))
