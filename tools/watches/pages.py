"""Reads the pages of each list with each query, and describes them in a way that does not depend on random IDs."""

import functools
import json
import re
import urllib.parse
from collections import Counter, defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from chance import Json
from event_streams import without_ids
from list_contents import BULK, fill_lists
from listings import LISTINGS, Listing, Query, all_queries
from pipelining import Reply
from sample_objects import UNKNOWN_ID, with_query
from watched_cluster import SpoiledChapter, WatchedCluster

MOST_PAGES = 8
LARGE_PAGE = 90
PAGING = ("per_page", "next_token", "reverse")


class Element(NamedTuple):
    # It does not depend on chance. The allocations of one job share it.
    name: str
    id: str


class Walk(NamedTuple):
    """The pages of a query, with two kinds of labels: the names of the elements, and their places in the order of IDs."""

    by_name: str
    by_place: str

    def agrees_with(self, other: "Walk") -> bool:
        return self.by_name == other.by_name or self.by_place == other.by_place


# By the path and the query.
Walks = dict[tuple[str, str], Walk]


def play_pages(cluster: WatchedCluster) -> Walks:
    deleted_tokens = fill_lists(cluster)
    walks: Walks = {}
    for listing in LISTINGS:
        reader = PageReader(cluster, listing, deleted_tokens.get(listing.path, ""))
        queries = [query for query in all_queries() if reader.can_compare(query)]
        for query, walk in zip(queries, reader.walks_of(queries), strict=True):
            walks[listing.path, "&".join(f"{name}={value}" for name, value in query.items())] = walk
    return walks


def element_of(row: Json) -> Element:
    target = row.get("Target") or {}
    services = "+".join(sorted(service["ServiceName"] for service in row.get("Services") or []))
    name = row.get("JobID") or target.get("Job") or row.get("Path") or row.get("Name") or row.get("Description") or services
    parts = [row.get("Namespace") or target.get("Namespace"), name, row.get("ServiceName")]
    return Element("/".join(filter(None, parts)), row.get("AccessorID") or row.get("ID") or row.get("Path") or row.get("Name") or "")


def rows_of(text: str) -> list[Json]:
    return list(json.loads(text)) if text.startswith("[") else []


@functools.lru_cache(500)
def elements_of(text: str) -> list[Element]:
    return [element_of(row) for row in rows_of(text)]


class PageReader:
    def __init__(self, cluster: WatchedCluster, listing: Listing, deleted_token: str) -> None:
        self._cluster = cluster
        self._listing = listing
        queries = [{"per_page": "2"}, *({"namespace": namespace} for namespace in ("default", "apps", "*"))]
        first_page, *wholes = self._get(listing.path.removesuffix("/count"), queries)
        self._rows = {element_of(row): row for reply in wholes for row in rows_of(reply.text)}
        self._names = self._unique_names()
        prefix = listing.prefix or self._random_prefix()
        self._words = {
            "third": first_page.next_token or "m",
            "deleted": deleted_token or "n",
            "prefix": prefix,
            "PREFIX": prefix.upper(),
            "filter": listing.filter,
        }

    def can_compare(self, query: Query) -> bool:
        """Chance decides whether a token is below a random prefix, or below the random IDs of another namespace."""
        has_random_prefix = not self._listing.prefix and query.get("prefix", "").startswith("{")
        if has_random_prefix and re.match(r"[{\dd]", query.get("next_token", "")):
            return False
        if self._listing.path == "service/api" and "next_token" in query and query.get("namespace") == "apps":
            return False
        return query.get("per_page") != str(LARGE_PAGE) or len(self._rows) > LARGE_PAGE

    def walks_of(self, patterns: list[Query]) -> Iterator[Walk]:
        queries = [{name: value.format(**self._words) for name, value in pattern.items()} for pattern in patterns]
        selections = [tuple((name, value) for name, value in query.items() if name not in PAGING) for query in queries]
        distinct = list(set(selections))
        wholes = dict(zip(distinct, self._get(self._listing.path, [dict(selection) for selection in distinct]), strict=True))
        for query, selection, pages in zip(queries, selections, self._pages_of(queries), strict=True):
            whole = sorted(elements_of(wholes[selection].text), key=lambda element: (element.id, element.name))
            places = {element: str(place) for place, element in enumerate(whole)}
            is_random = "prefix" in query and not self._listing.prefix
            selected = str(len(whole)) if is_random else " ".join(sorted(element.name for element in whole))
            by_name, by_place = (" | ".join(self._text_of(page, labels) for page in pages) for labels in (self._names, places))
            yield Walk(by_name, f"{by_place} of {selected}")

    def _pages_of(self, queries: list[Query]) -> list[list[Reply]]:
        walks: list[list[Reply]] = [[] for _ in queries]
        unfinished = list(zip(queries, walks, strict=True))
        for _ in range(MOST_PAGES):
            replies = self._get(self._listing.path, [query for query, _ in unfinished])
            for (_query, pages), reply in zip(unfinished, replies, strict=True):
                pages.append(reply)
            unfinished = [
                (query | {"next_token": token}, pages)
                for query, pages in unfinished
                if (token := pages[-1].next_token) not in ("", query.get("next_token"))
            ]
        return walks

    def _get(self, path: str, queries: list[Query]) -> list[Reply]:
        requests = []
        for query in queries:
            text = urllib.parse.urlencode({name: value for name, value in query.items() if name != "as"})
            requests.append(self._cluster.encode("GET " + with_query(path, text), caller=query.get("as", "")))
        return self._cluster.send_all(requests)

    def _unique_names(self) -> dict[Element, str]:
        names = {}
        counts: Counter[str] = Counter()
        for element in sorted(self._rows, key=lambda element: (self._rows[element].get("CreateIndex", 0), element)):
            counts[element.name] += 1
            names[element] = element.name if counts[element.name] == 1 else f"{element.name}#{counts[element.name]}"
        return names

    def _random_prefix(self) -> str:
        """The beginning of three IDs that no filter excludes, or in a short list of one ID. It has a letter, and so an upper case."""
        names_by_prefix = defaultdict(list)
        for element in self._rows:
            names_by_prefix[element.id[:2]].append(element.name)
        for prefix, names in names_by_prefix.items():
            if len(names) == 3 and not prefix.isdigit() and all(re.search(r"z\d+$", name) for name in names):
                return prefix
        if len(self._rows) >= BULK:
            raise SpoiledChapter(f"No three IDs of {self._listing.path} begin alike.")
        return next(element.id[:8] for element in sorted(self._rows) if not element.id[:8].isdigit())

    def _text_of(self, page: Reply, labels: dict[Element, str]) -> str:
        if page.status != 200:
            return f"{page.status} {without_ids(page.text)}"
        if not page.text.startswith("["):
            return f"count {value['Count']}" if (value := page.json()) else "null"
        shown = [labels.get(element, "?") for element in elements_of(page.text)]
        if self._listing.path == "services":
            # Nomad: the order of this list is random.
            shown.sort()
        return " ".join(shown) + (f" -> {self._token_text(page.next_token, labels)}" if page.next_token else "")

    def _token_text(self, token: str, labels: dict[Element, str]) -> str:
        for element, row in self._rows.items():
            if len(element.id) >= len(UNKNOWN_ID) and element.id in token:
                token = re.sub(rf"^{row['CreateIndex']}\.", "CreateIndex.", token).replace(element.id, f"<{labels.get(element, '?')}>")
            elif token == str(row.get("ModifyIndex")):
                token = f"ModifyIndex of <{labels.get(element, '?')}>"
        return token
