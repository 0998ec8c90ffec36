"""The first difference of a timeline, in the forms that the rules for known differences read."""

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from typing import NamedTuple, TypeVar

from timeline_parts import Step, Timeline
from views import Alloc, Deployment, StoredJob, View

Item = TypeVar("Item")


@dataclass
class Difference:
    """The last step of the timeline is the first that differs. past has the views after the earlier ones."""

    timeline: Timeline
    past: list[View]
    real: View
    ours: View

    @property
    def keys(self) -> list[str]:
        return sorted(key for key in self.real.keys() | self.ours.keys() if self.real.get(key) != self.ours.get(key))

    @property
    def step(self) -> Step:
        return self.timeline.steps[-1]

    @property
    def before(self) -> View:
        return self.past[-1] if self.past else {}


class JobView(NamedTuple):
    """One job in one view."""

    stored: StoredJob | None
    allocs: list[Alloc]
    deployments: list[Deployment]
    queued: int
    is_blocked: bool

    @classmethod
    def of(cls, view: View, job: str) -> "JobView":
        return cls(
            stored=view.get(job + " job"),
            allocs=view.get(job + " allocs", []),
            deployments=view.get(job + " deployments", []),
            queued=view.get(job + " summary", {}).get("Queued", 0),
            is_blocked=view.get(job + " blocked", False),
        )

    def number(self, desired: str, *client: str) -> int:
        return sum(alloc.desired == desired and alloc.client in client for alloc in self.allocs)

    @property
    def live(self) -> int:
        return self.number("run", "pending", "running")

    @property
    def failed(self) -> int:
        return sum(alloc.awaits_reschedule for alloc in self.allocs)

    @property
    def version(self) -> int:
        return self.stored.version if self.stored else 0

    @property
    def wanted(self) -> int:
        """The count of the group."""
        return self.stored.count if self.stored else 0

    @property
    def total(self) -> int:
        """The DesiredTotal of the latest deployment."""
        return self.deployments[-1].total if self.deployments else 0


class JobDifference:
    """A difference that concerns only one job."""

    def __init__(self, whole: Difference, name: str) -> None:
        self.whole = whole
        self.job = whole.timeline.jobs[name]
        self.step = whole.step
        # Empty if the step concerns another job.
        self.action = self.step.action if self.step.job in ("", name) else ""
        # What differs, such as "allocs" and "summary".
        self.parts = {key.removeprefix(name + " ") for key in whole.keys}
        self.before = JobView.of(whole.before, name)
        self.real = JobView.of(whole.real, name)
        self.ours = JobView.of(whole.ours, name)
        self.only_real = beyond(self.real.allocs, self.ours.allocs)
        self.only_ours = beyond(self.ours.allocs, self.real.allocs)

    @property
    def further_stops(self) -> int:
        """The number of running allocations that Nomad has stopped beyond ours."""
        return self.real.number("stop", "complete") - self.ours.number("stop", "complete")

    @property
    def has_same_allocs_but_for_versions(self) -> bool:
        """In Nomad, a failed or unknown allocation shows the latest version once its replacement has found no room."""
        await_replacement = all(alloc.desired == "run" and alloc.client in ("failed", "unknown") for alloc in self.only_ours)
        return await_replacement and sorted(alloc._replace(version=self.real.version) for alloc in self.only_ours) == self.only_real

    @property
    def is_only_a_further_empty_deployment(self) -> bool:
        """Whether all that differs is one more deployment in Nomad, which has placed nothing."""
        real, ours = self.real.deployments, [deployment.without_counters() for deployment in self.ours.deployments]
        return self.parts == {"deployments"} and real[:-1] == ours and real[-1].placed == 0

    def differs_in_deployments_by(self, form: Callable[[Deployment, Deployment], bool]) -> bool:
        """Whether both servers have as many deployments, and each real one equals ours, or differs from it in this form."""
        real, ours = self.real.deployments, self.ours.deployments
        return len(real) == len(ours) and all(one == other or form(one, other) for one, other in zip(real, ours, strict=True))


def beyond(items: list[Item], others: list[Item]) -> list[Item]:
    """Leaves out the items that both lists have."""
    return list((Counter(items) - Counter(others)).elements())
