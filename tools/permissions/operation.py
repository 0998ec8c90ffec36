"""A request that is sent with each token."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from guarded_cluster import GuardedCluster


@dataclass(frozen=True)
class Operation:
    # The method, and the path below /v1.
    request: str
    body: Any = None
    variant: str = ""
    # Runs before the first call, and after each that was not denied.
    restore: Callable[[GuardedCluster], None] | None = None
    is_list: bool = False

    @property
    def method(self) -> str:
        return self.request.split()[0]

    @property
    def path(self) -> str:
        return self.request.split()[1]

    def __str__(self) -> str:
        return f"{self.method} /v1/{self.path}" + (f" ({self.variant})" if self.variant else "")
