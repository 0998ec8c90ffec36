"""The chapters. Each has new servers."""

import sys
from collections.abc import Iterator
from dataclasses import dataclass, field

from cells import Cell, cells_of_pages, cells_of_write
from effects import Effects, play_writes
from job_writes import batches, lives, versions
from node_writes import failures, nodes
from object_writes import objects
from pages import Walks, play_pages
from watched_cluster import SpoiledChapter, new_cluster
from watched_reads import ALL_EVENTS

WRITES = {writes.__name__: writes for writes in (objects, nodes, failures, versions, lives, batches)}
CHAPTERS = ["pages", *WRITES]
USUAL_CELLS = {"pages": 10685, "objects": 15675, "nodes": 8351, "failures": 6132, "versions": 9019, "lives": 7112, "batches": 7099}
ATTEMPTS = 3


@dataclass
class Observed:
    """What one server did in a chapter."""

    effects: list[Effects] = field(default_factory=list)
    walks: Walks = field(default_factory=dict)

    def compared_with(self, ours: "Observed") -> Iterator[Cell]:
        yield from cells_of_pages(self.walks, ours.walks)
        for real_effects, our_effects in zip(self.effects, ours.effects, strict=True):
            yield from cells_of_write(real_effects, our_effects)

    def lines(self) -> Iterator[str]:
        yield from (f"{path} | {query} | {walk.by_name}" for (path, query), walk in self.walks.items())
        for effects in self.effects:
            yield from (f"{effects.write} | {read} | {wake.parts()}" for read, wake in effects.wakes.items())
            yield from (f"{effects.write} | event | {event}" for event in effects.events[ALL_EVENTS].elements())


def play_chapter(program: str, version: str, chapter: str, attempts: int = ATTEMPTS) -> Observed:
    try:
        with new_cluster(program, version) as cluster:
            return Observed(play_writes(cluster, WRITES[chapter]())) if chapter in WRITES else Observed(walks=play_pages(cluster))
    except SpoiledChapter as error:
        if attempts == 1:
            raise
        print(f"{program}: {error} The chapter {chapter} begins again.", file=sys.stderr)
        return play_chapter(program, version, chapter, attempts - 1)
