"""Plays a chapter of writes on one server, and notes the effects of each."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass

from blocking_queries import Wake, Watcher
from chance import Json
from event_streams import Stream, description_of, fields_of
from first_objects import note_newest, prepare_for_writes
from pipelining import Reply
from watched_cluster import SpoiledChapter, WatchedCluster
from watched_reads import ALL_EVENTS, CONSTANT_PATHS, SELECTIONS_OF_EVENTS, Read, changing_reads
from writes import NOTHING, Write

OWN_RESPONSE = "its response"


@dataclass
class Effects:
    write: str
    # By the name of the read.
    wakes: dict[str, Wake]
    # The descriptions of the events, by the query of the stream.
    events: dict[str, Counter[str]]
    # The topics in each line of the stream with all events.
    lines: list[str]
    # By the description of the event.
    fields: dict[str, set[str]]


def play_writes(cluster: WatchedCluster, writes: Iterable[Write]) -> list[Effects]:
    prepare_for_writes(cluster)
    changing = [Watcher(cluster, read) for read in changing_reads()]
    # Some of these have times and counters.
    constant = [Watcher(cluster, Read(path), compares_body=False) for path in CONSTANT_PATHS.split()]
    streams = {query: Stream(cluster, query) for query in [ALL_EVENTS, *SELECTIONS_OF_EVENTS.split()]}
    effects, settled_index = [], cluster.latest_index()
    for write in writes:
        watchers = changing + constant if write.name == NOTHING else changing
        waited = begin_queries(cluster, watchers)
        if (index_before := cluster.latest_index()) != settled_index:
            raise SpoiledChapter(f"The server wrote late, before the step '{write.name}'.")
        for stream in streams.values():
            stream.take()

        own_reply = write.does(cluster)
        cluster.settle(write.quiet_seconds)
        settled_index = cluster.latest_index()
        replies = cluster.send_all([watcher.request() for watcher in watchers])
        cluster.rest()

        wakes = {
            str(watcher.read): watcher.wake_of(has_waited, reply)
            for watcher, has_waited, reply in zip(watchers, waited, replies, strict=True)
        }
        if own_reply:
            wakes[OWN_RESPONSE] = Wake(own_reply.status, index_of_write(own_reply, index_before))
        effects.append(effects_of(write, wakes, {query: stream.take(write.random_topic) for query, stream in streams.items()}))
    return effects


def begin_queries(cluster: WatchedCluster, watchers: list[Watcher]) -> list[bool]:
    """Returns whether each query waits."""
    note_newest(cluster)
    moved = [watcher for watcher in watchers if watcher.follow_ids()]
    for watcher, reply in zip(moved, cluster.send_all([watcher.request() for watcher in moved]), strict=True):
        watcher.last = reply
    for watcher in watchers:
        watcher.begin()
    cluster.wait_for_new_connections()
    return [watcher.is_waiting() for watcher in watchers]


def index_of_write(reply: Reply, index_before: int) -> str:
    if reply.index is None:
        return "missing"
    if reply.index == 0:
        return "is 0"
    return "is new" if reply.index > index_before else "is old"


def effects_of(write: Write, wakes: dict[str, Wake], lines_of_streams: dict[str, list[Json]]) -> Effects:
    events = {
        query: Counter(description_of(event) for line in lines for event in line["Events"]) for query, lines in lines_of_streams.items()
    }
    topics: list[str] = []
    fields: dict[str, set[str]] = {}
    for line in lines_of_streams[ALL_EVENTS]:
        topics.append(" + ".join(sorted(event["Topic"] for event in line["Events"])))
        for event in line["Events"]:
            fields.setdefault(description_of(event), set()).update(fields_of(line, event))
    return Effects(write.name, wakes, events, topics, fields)
