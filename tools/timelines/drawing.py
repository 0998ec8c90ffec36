"""Draws a timeline while NomadNodes plays it, so that each step suits the state, and no race decides what is compared."""

import dataclasses
import itertools
import math
from random import Random
from typing import NamedTuple

from durations import GC_INTERVAL
from emulated_player import EmulatedPlayer
from random_steps import random_setup, random_step
from timeline_parts import Step, Timeline
from views import View, agreeing_steps

# The seconds without a change on both sides of an instant of comparison.
CALM_SECONDS = 3
# No step begins after this second, unless the timeline waits for a collection of garbage.
LAST_SECOND = 140
MAX_STEPS = 11
STEPS_AFTER_COLLECTION = 2
CHANCE_OF_COLLECTION = 0.12
ATTEMPTS = 3


class Variant(NamedTuple):
    """A further play on NomadNodes, with the arguments of EmulatedPlayer.begin."""

    skipped_ids: int
    skew: float


# Each timeline gets the first variants, and a difference also the others.
FIRST_VARIANTS = [Variant(1, -0.9), Variant(4, 0.9)]
MORE_VARIANTS = [Variant(2, 0.0), Variant(6, -0.5), Variant(9, 0.5), Variant(13, 0.0), Variant(18, 0.0), Variant(24, 0.0)]


def draw(player: EmulatedPlayer, seed: int) -> tuple[Timeline, list[View]]:
    """Returns a timeline, and our view after each step. It ends before a step whose result depends on chance or on a race."""
    random = Random(seed)
    timeline = random_setup(seed, random)
    collects = random.random() < CHANCE_OF_COLLECTION
    for _ in range(ATTEMPTS):
        timeline = completed(player, timeline, collects, random)
        player.begin(timeline)
        views = player.play(timeline)
        timeline = timeline.first(steps_with_their_node(timeline, views))
        timeline = timeline.first(certain_steps(player, timeline, views, FIRST_VARIANTS))
        if len(timeline.steps) >= len(views) - 2:
            break
    return timeline, views[:len(timeline.steps)]


def certain_steps(player: EmulatedPlayer, timeline: Timeline, views: list[View], variants: list[Variant]) -> int:
    """Returns the number of steps that lead to these views in all variants."""
    count = len(timeline.steps)
    for variant in variants:
        player.begin(timeline, *variant)
        count = agreeing_steps(views, player.play(timeline.first(count)))
    return count


def steps_with_their_node(timeline: Timeline, views: list[View]) -> int:
    """Returns the number of steps before the first one whose node was collected."""
    for index, (step, view) in enumerate(zip(timeline.steps, views, strict=True)):
        if step.node and step.node + " node" not in view:
            return index
    return len(views)


def completed(player: EmulatedPlayer, timeline: Timeline, collects: bool, random: Random) -> Timeline:
    """Appends steps. A restore can change what follows, so the views that are read here are not compared."""
    view = last_view(player, timeline)
    while True:
        since_collection = list(itertools.dropwhile(lambda step: step.action != "collect", timeline.steps))
        is_full = player.second > LAST_SECOND or len(timeline.steps) >= MAX_STEPS
        if is_full and (not collects or len(since_collection) > STEPS_AFTER_COLLECTION):
            return timeline
        step = random_step(timeline, view, random)
        if is_full and not since_collection:
            interval = GC_INTERVAL / player.slow
            step = Step("collect", until=math.ceil((player.second // interval + 1) * interval) + CALM_SECONDS)
        view = take_until_calm(player, timeline, step)
        timeline = timeline.followed_by(dataclasses.replace(step, until=player.second))
        if step.action == "collect":
            # Each restore has postponed the collection.
            view = last_view(player, timeline)


def last_view(player: EmulatedPlayer, timeline: Timeline) -> View:
    player.begin(timeline)
    views = player.play(timeline)
    return views[-1] if views else {}


def take_until_calm(player: EmulatedPlayer, timeline: Timeline, step: Step) -> View:
    """Takes the step, and stops at the first instant around which the view does not change."""
    player.take(timeline, step)
    player.wait_until(max(player.second + 1, step.until - CALM_SECONDS))
    view, calm_since = player.view(timeline), player.second
    while player.second < step.until + LAST_SECOND:
        looks_ahead, index = player.second - calm_since == CALM_SECONDS, player.last_index
        if looks_ahead:
            player.save()
        player.wait_until(player.second + (CALM_SECONDS if looks_ahead else 1))
        if player.last_index != index and (latest := player.view(timeline)) != view:
            view, calm_since = latest, player.second
        elif looks_ahead:
            player.restore()
            break
    return view
