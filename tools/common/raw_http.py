"""Sends requests unchanged, each on a separate connection, as the replay does."""

import contextlib
import http.client
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

# The headers that a recording stores. If Rules.cs compares another one, the new recording fails its replay on Nomad.
STORED_HEADERS = (
    "Content-Type", "X-Nomad-Index", "X-Nomad-Knownleader", "X-Nomad-Lastcontact", "X-Nomad-Nexttoken",
    "Location", "Allow", "Retry-After", "Vary", "Content-Encoding",
)
STORED_STREAM_HEADERS = ("Content-Type", "Cache-Control")
TIMEOUT_SECONDS = 120


@dataclass
class Request:
    method: str
    path: str
    headers: dict[str, str] = field(default_factory=dict)
    body: str | None = None


@dataclass
class Response:
    status: int
    headers: dict[str, str]
    body: str


@contextlib.contextmanager
def open_response(port: int, request: Request) -> Iterator[http.client.HTTPResponse]:
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=TIMEOUT_SECONDS)) as connection:
        connection.putrequest(request.method, request.path, skip_accept_encoding=True)
        for name, value in request.headers.items():
            connection.putheader(name, value)
        headers = {name.lower(): value for name, value in request.headers.items()}
        is_chunked = headers.get("transfer-encoding") == "chunked"
        body = (request.body or "").encode()
        if request.body is not None and not is_chunked and "content-length" not in headers:
            connection.putheader("Content-Length", str(len(body)))
        connection.endheaders(body, encode_chunked=is_chunked)
        yield connection.getresponse()


def headers_of(response: http.client.HTTPResponse, names: Iterable[str]) -> dict[str, str]:
    return {name: response.headers[name] for name in names if name in response.headers}


def send(port: int, request: Request) -> Response:
    try:
        with open_response(port, request) as response:
            return Response(response.status, headers_of(response, STORED_HEADERS), response.read().decode(errors="backslashreplace"))
    except http.client.RemoteDisconnected:
        return Response(0, {}, "closed without a response")
