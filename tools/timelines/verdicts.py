"""Plays a timeline on both servers, and decides whether its first difference counts."""

import contextlib
import queue
from collections.abc import Iterator
from typing import Literal, NamedTuple

from drawing import MORE_VARIANTS, certain_steps, draw
from emulated_player import EmulatedPlayer
from known_rules import matching_rules
from real_player import Play
from real_plays import PlayFailed, RealPlays, result_of
from timeline_parts import Timeline
from view_differences import Difference
from views import View, agreeing_steps

# How many more real servers must repeat a result that differs.
REPLAYS = 2
# How many more get the chance to give our result, before a difference without a rule counts.
LAST_REPLAYS = 10
# A replay does not count if its player was later than this.
LATE_SECONDS = 2


class Verdict(NamedTuple):
    kind: Literal["same", "differs", "known", "unsettled"]
    timeline: Timeline
    note: str = ""
    difference: Difference | None = None
    rules: tuple[str, ...] = ()

    @property
    def compared_steps(self) -> int:
        """A timeline ends with the step of its difference. An unsettled step has no result, and neither has a play that failed."""
        if self.kind == "unsettled":
            return len(self.difference.past) if self.difference else 0
        return len(self.timeline.steps)


class PlayerPool:
    def __init__(self, players: list[EmulatedPlayer]) -> None:
        self._idle: queue.SimpleQueue[EmulatedPlayer] = queue.SimpleQueue()
        for player in players:
            self._idle.put(player)

    @contextlib.contextmanager
    def borrow(self) -> Iterator[EmulatedPlayer]:
        player = self._idle.get()
        try:
            yield player
        finally:
            self._idle.put(player)


class Judge:
    """Its threads share the players. One is kept for differences, so that they do not wait behind new timelines."""

    def __init__(self, players: list[EmulatedPlayer], real_plays: RealPlays, is_only_real: bool) -> None:
        self._for_differences = PlayerPool(players[:1])
        self._for_drawing = PlayerPool(players[1:])
        self._real_plays = real_plays
        self._is_only_real = is_only_real

    def verdict_of(self, seed: int) -> Verdict:
        with self._for_drawing.borrow() as player:
            timeline, views = draw(player, seed)
        try:
            return self._compare(timeline, views)
        except PlayFailed as error:
            return Verdict("unsettled", timeline, f"a real server failed: {error}")

    def _compare(self, timeline: Timeline, drawn_views: list[View]) -> Verdict:
        first = self._real_plays.start(timeline)
        # A collection takes five minutes, so its replays do not wait for a difference.
        collects = any(step.action == "collect" for step in timeline.steps)
        started = [self._real_plays.start(timeline) for _ in range(REPLAYS if collects else 0)]
        ours = result_of(self._real_plays.start(timeline)) if self._is_only_real else Play(drawn_views)
        real = result_of(first).views
        agreed = agreeing_steps(real, ours.views)
        if agreed == len(timeline.steps):
            return Verdict("same", timeline)

        timeline = timeline.first(agreed + 1)
        difference = Difference(timeline, real[:agreed], real[agreed], ours.views[agreed])
        started = started or [self._real_plays.start(timeline) for _ in range(REPLAYS)]
        with self._for_differences.borrow() as player:
            if certain_steps(player, timeline, drawn_views, MORE_VARIANTS) <= agreed:
                return Verdict("unsettled", timeline, "chance or a race decides it in NomadNodes", difference)
        replays = [result_of(play) for play in started]
        if others := sum(agreeing_steps(real, replay.views) <= agreed for replay in replays):
            return Verdict("unsettled", timeline, f"{others} of {REPLAYS} replays had another result", difference)
        if (lateness := max(play.lateness for play in [ours, *replays])) > LATE_SECONDS * self._real_plays.slow:
            return Verdict("unsettled", timeline, f"a player was {lateness:.1f} s late", difference)
        if rules := matching_rules(difference):
            return Verdict("known", timeline, ", ".join(rules), difference, rules)
        if self._is_possible_in_nomad(timeline, ours.views):
            return Verdict("unsettled", timeline, "a further real server had our result", difference)
        return Verdict("differs", timeline, "", difference)

    def _is_possible_in_nomad(self, timeline: Timeline, views: list[View]) -> bool:
        """Where chance decides only in Nomad, three real servers often agree."""
        plays = [self._real_plays.start(timeline) for _ in range(LAST_REPLAYS)]
        return any(agreeing_steps(play.result().views, views) == len(timeline.steps) for play in plays if not play.exception())
