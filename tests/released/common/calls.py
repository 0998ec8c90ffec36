"""Sends calls to a running server, and compares the responses with what a release promised.

Expected are the status, the members with their kinds, and the values on which a program would depend. Members that are new pass.
The calls go to clusters of their own, which are removed in the end.
"""

import contextlib
import http.client
import json
import re
import sys
import urllib.parse

from common.release import CORRECTED, summary, usage

UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)")
DURATION = re.compile(r"(\d+(\.\d+)?(ns|µs|us|ms|s|m|h))+")
NUMBER = (int, float)
MISSING = object()
MAIN, OTHER = "promises-main", "promises-other"
A, B, C = (f"5eed0001-0000-4000-8000-00000000000{i}" for i in (1, 2, 3))
ROOT, SUITE = "5ec4e7a0-0000-4000-8000-000000000001", "5ec4e7a0-0000-4000-8000-000000000002"
UNKNOWN = "00000000-0000-4000-8000-00000000dead"
INDEX = {"Index": int}
JOB = {"ID": "web", "TaskGroups": [{"Name": "g", "Count": 2, "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "nginx"}}]}]}


class Some:
    """A list that holds, among others, something like each of these."""

    def __init__(self, *wanted):
        self.wanted = wanted


def faults(want, got, place=""):
    """What differs: a dict wants its members, a list its elements in order, a type that kind, a pattern a text that it matches, anything
    else exactly that.
    """
    if isinstance(want, dict):
        if not isinstance(got, dict):
            return [f"{place or '/'}: is no object: {got!r}"]
        return [
            one
            for name, value in want.items()
            for one in (
                ([f"{place}/{name}: is there"] if name in got else [])
                if value is MISSING
                else faults(value, got[name], f"{place}/{name}")
                if name in got
                else [f"{place}/{name}: is missing"]
            )
        ]
    if isinstance(want, Some):
        return [
            f"{place}: has nothing like {one!r}: {got!r}"[:400]
            for one in want.wanted
            if not isinstance(got, list) or all(faults(one, other) for other in got)
        ]
    if isinstance(want, list):
        if not isinstance(got, list) or len(got) != len(want):
            return [f"{place}: is not {len(want)} elements: {got!r}"[:400]]
        return [one for i, pair in enumerate(zip(want, got)) for one in faults(*pair, f"{place}/{i}")]
    if isinstance(want, (type, tuple)):
        fits = isinstance(got, want) and (want is bool or not isinstance(got, bool))
    elif isinstance(want, re.Pattern):
        fits = isinstance(got, str) and want.fullmatch(got)
    else:
        fits = (
            type(want) is type(got)
            and want == got
            or isinstance(want, NUMBER)
            and isinstance(got, NUMBER)
            and not isinstance(got, bool)
            and want == got
        )
    return [] if fits else [f"{place or '/'}: is {got!r}"[:400]]


class Conversation:
    def __init__(self, url):
        self.host = urllib.parse.urlsplit(url).netloc
        self.passed = self.failed = 0

    def send(self, method, path, body=None, cluster=MAIN, headers=None):
        connection = http.client.HTTPConnection(self.host, timeout=60)
        sent = {**({"X-Emulator-Cluster": cluster} if cluster else {}), **(headers or {})}
        data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        try:
            connection.request(method, path, data, sent)
            answer = connection.getresponse()
            try:
                text = answer.read()
            except http.client.IncompleteRead as cut:
                return answer.status, answer.headers, ("cut after", len(cut.partial))
            try:
                return answer.status, answer.headers, json.loads(text) if text else None
            except ValueError:
                return answer.status, answer.headers, text.decode("utf-8", "replace")
        except (http.client.HTTPException, ConnectionError) as error:
            return 0, {}, type(error).__name__
        finally:
            connection.close()

    def __call__(self, method, path, body=None, want=None, status=200, cluster=MAIN, headers=None, heads=None, like=None):
        """One call, checked. like: a text that one of the Errors must hold. Gives the answer's body."""
        got, answer_headers, answer = self.send(method, path, body, cluster, headers)
        wrong = [] if got == status else [f"status {got}, not {status}: {answer!r}"[:500]]
        if not wrong and status >= 400 and want is None and path.startswith("/_emulator"):
            wrong = faults({"Errors": list}, answer)
            if (
                not wrong
                and not all(isinstance(one, str) and one for one in answer["Errors"])
                or not wrong
                and like
                and not any(like in one for one in answer["Errors"])
            ):
                wrong = [f"Errors: {answer['Errors']!r} do not speak of {like!r}"[:500]]
        if not wrong and want is not None:
            wrong = faults(want, answer)
        wrong += [
            f"header {name}: is {answer_headers.get(name)!r}"
            for name, value in (heads or {}).items()
            if faults(value, answer_headers.get(name))
        ]
        wrong = [one for one in wrong if not any(right.search(f"{method} {path}: {one}") for right in CORRECTED)]
        if wrong:
            self.failed += 1
            shown = "" if body is None else " " + (json.dumps(body) if not isinstance(body, bytes) else repr(body))[:300]
            print(f"FAILED {method} {path}{shown}\n    " + "\n    ".join(wrong[:8]), flush=True)
        else:
            self.passed += 1
        return answer if isinstance(answer, (dict, list)) else {}


def same(ask, what, want, got):
    """One check of something that is not a single answer."""
    wrong = [one for one in faults(want, got) if not any(right.search(f"{what}: {one}") for right in CORRECTED)]
    ask.failed, ask.passed = ask.failed + bool(wrong), ask.passed + (not wrong)
    if wrong:
        print(f"FAILED {what}\n    " + "\n    ".join(wrong[:8]), flush=True)


@contextlib.contextmanager
def opened(ask, method, path):
    """An answer whose body need not end."""
    with contextlib.closing(http.client.HTTPConnection(ask.host, timeout=30)) as connection:
        connection.request(method, path, headers={"X-Emulator-Cluster": MAIN})
        with connection.getresponse() as answer:
            yield answer


def main(*parts):
    """Runs the parts in turn. Each is a function of the Conversation, and the first one creates the cluster MAIN."""
    if len(sys.argv) != 2 or not sys.argv[1].startswith("http://"):
        usage()
    ask = Conversation(sys.argv[1])
    if not ask.send("GET", "/_emulator/health", cluster=None)[0]:
        sys.exit(f"Nobody answers at {sys.argv[1]}.")
    for part in parts:
        try:
            part(ask)
        except (LookupError, TypeError, ValueError, AttributeError, OSError, http.client.HTTPException) as error:
            ask.failed += 1
            print(f"FAILED {part.__name__}: the rest of it could not be asked: {error!r}", flush=True)
    ask("DELETE", f"/_emulator/clusters/{MAIN}", want={"Name": MAIN}, cluster=None)
    return summary(ask.passed, ask.failed)
