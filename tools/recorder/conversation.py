"""Runs the steps of a scenario on a real server, and stores each response in its step. It compares nothing."""

import dataclasses
import http.client
import json
import re
import threading
import time
from collections.abc import Callable
from typing import Any

from node_agents import NodeAgents
from raw_http import STORED_STREAM_HEADERS, Request, Response, headers_of, open_response, send

Step = dict[str, Any]

PLACEHOLDER = re.compile(r"\{([A-Za-z]\w*)\.(index|next|json:[^}]*)([+-][0-9]+)?\}")
POLL_SECONDS = 0.05


def value_at(body: str, pointer: str) -> Any:
    value = json.loads(body)
    for part in pointer.split("/")[1:]:
        value = value[int(part)] if isinstance(value, list) else value[part.replace("~1", "/").replace("~0", "~")]
    return value


def wait_until(condition: Callable[[], bool], seconds: float) -> bool:
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            return False
        time.sleep(POLL_SECONDS)
    return True


class Watch:
    """A blocking query, whose response is awaited in the background."""

    def __init__(self, port: int, request: Request) -> None:
        self.response: Response | None = None
        threading.Thread(target=self._send, args=(port, request), daemon=True).start()

    def _send(self, port: int, request: Request) -> None:
        try:
            self.response = send(port, request)
        except (OSError, http.client.HTTPException) as error:
            self.response = Response(0, {}, str(error))


class EventStream:
    """An open event stream. Its lines except heartbeats are collected in the background."""

    def __init__(self, port: int, request: Request, further_headers: list[str]) -> None:
        self.lines: list[str] = []
        self._head = Response(0, {}, "")
        self._listens = threading.Event()
        threading.Thread(target=self._read, args=(port, request, further_headers), daemon=True).start()
        self._listens.wait(10)

    def take(self) -> Response:
        taken = self.lines[:]
        del self.lines[: len(taken)]
        return dataclasses.replace(self._head, body=f"[{','.join(taken)}]")

    def _read(self, port: int, request: Request, further_headers: list[str]) -> None:
        try:
            with open_response(port, request) as response:
                self._head = Response(response.status, headers_of(response, [*STORED_STREAM_HEADERS, *further_headers]), "")
                # Recordings have only the headers of a compressed stream.
                if "Content-Encoding" not in response.headers:
                    self._collect(response)
        except (OSError, http.client.HTTPException):
            # The stream ends with the server.
            return
        finally:
            self._listens.set()

    def _collect(self, response: http.client.HTTPResponse) -> None:
        for line in response:
            if line == b"{}\n":
                self._listens.set()
            elif line.endswith(b"\n") and line != b"\n":
                self.lines.append(line[:-1].decode())


class Conversation:
    def __init__(self, port: int, agents: NodeAgents) -> None:
        self._port = port
        self._agents = agents
        self._responses: dict[str, Response] = {}
        self._watches: dict[str, Watch] = {}
        self._streams: dict[str, EventStream] = {}

    def record(self, steps: list[Step]) -> None:
        for number, step in enumerate(steps):
            try:
                response = self._run(step)
            except KeyError as error:
                raise RuntimeError(f"step {number} ({step.get('do')}): {error} is missing") from error
            except (OSError, RuntimeError, ValueError, IndexError, TypeError, http.client.HTTPException) as error:
                raise RuntimeError(f"step {number} ({step.get('do')}): {error}") from error
            if response:
                step["answer"] = dataclasses.asdict(response)

    def _run(self, step: Step) -> Response | None:
        match step["do"]:
            case "http":
                return self._keep(step.get("as"), send(self._port, self._request_of(step)))
            case "register":
                self._agents.register(json.loads(self._fill(json.dumps(step["node"]))))
            case "status":
                self._agents.report_status(step["node"], step["status"])
            case "expire":
                self._agents.expire(step["node"])
            case "events":
                self._agents.report_events(step["node"], step["events"])
            case "client":
                self._agents.act(step["node"], step["action"])
            case "wait":
                if not wait_until(lambda: self._holds(step), step.get("within", 10)):
                    raise TimeoutError(f"{step['pointer']} of {step['path']} never became {json.dumps(step['equals'])}")
            case "pause":
                time.sleep(step["seconds"])
            case "watch":
                self._watches[step["as"]] = Watch(self._port, self._request_of(step))
                time.sleep(0.15)
            case "blocked":
                time.sleep(step.get("for", 0.3))
                if self._watches[step["watch"]].response:
                    raise RuntimeError("the watch has returned")
            case "answered":
                return self._keep(step["watch"], self._await_watch(step))
            case "stream":
                self._streams[step["as"]] = EventStream(self._port, self._request_of(step), step.get("keep", []))
            case "lines":
                return self._take_lines(step)
            case _:
                raise ValueError("there is no such kind of step")
        return None

    def _holds(self, step: Step) -> bool:
        request, expected, pointer = self._request_of(step), step["equals"], step["pointer"]
        try:
            return bool(value_at(send(self._port, request).body, pointer) == expected)
        except (LookupError, TypeError, ValueError):
            return False

    def _await_watch(self, step: Step) -> Response:
        watch = self._watches[step["watch"]]
        wait_until(lambda: watch.response is not None, step.get("within", 5))
        if watch.response is None:
            raise TimeoutError("the watch still blocks")
        return watch.response

    def _take_lines(self, step: Step) -> Response:
        stream = self._streams[step["stream"]]
        wait_until(lambda: len(stream.lines) >= step["count"], step.get("within", 5))
        # Lines beyond the expected ones are recorded too.
        time.sleep(0.1)
        return stream.take()

    def _keep(self, label: str | None, response: Response) -> Response:
        if label:
            self._responses[label] = response
        return response

    def _request_of(self, step: Step) -> Request:
        headers = {name: self._fill(value) for name, value in step.get("headers", {}).items()}
        body = step.get("body")
        return Request(step.get("method", "GET"), self._fill(step["path"]), headers, body and self._fill(body))

    def _fill(self, text: str) -> str:
        return PLACEHOLDER.sub(self._value_of, text)

    def _value_of(self, placeholder: re.Match[str]) -> str:
        label, part, shift = placeholder.groups()
        response = self._responses[label]
        if part == "index":
            return str(int(response.headers["X-Nomad-Index"]) + int(shift or 0))
        if part == "next":
            return response.headers.get("X-Nomad-Nexttoken", "")
        value = value_at(response.body, part.removeprefix("json:"))
        return value if isinstance(value, str) else json.dumps(value, separators=(",", ":"), ensure_ascii=False)
