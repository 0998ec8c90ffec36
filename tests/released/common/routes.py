"""Checks the lists routes.txt and operations.txt of a release."""

from common.calls import JOB, opened, same
from common.release import FOLDER
from common.steps import TWO_NODES, start

METHODS = ("GET", "HEAD", "OPTIONS", "PATCH", "PUT", "POST", "DELETE")


def route(ask, method, path):
    """What routes.txt holds of an answer."""
    with opened(ask, method, path) as answer:
        allow = answer.getheader("Allow") and ",".join(sorted(answer.getheader("Allow").replace(" ", "").split(",")))
        empty = "-" if answer.status == 404 and answer.getheader("Content-Length") == "0" else ""
        return (
            f"{answer.status}{empty}"
            + (f">{answer.getheader('Location')}" if answer.getheader("Location") else "")
            + (f"[{allow}]" if allow else "")
        )


def arrange_routes(ask):
    start(
        ask,
        {
            **TWO_NODES,
            "Jobs": [{**JOB, "ID": name, "Stop": True} for name in ("a/b", "a+ü", "a%2Fb", "a/summary")],
            "Variables": [{"Path": "a/b", "Items": {"k": "v"}}],
        },
        Simulation="manual",
    )
    ask("PUT", "/_emulator/snapshots/routes")


def row(ask, path):
    answers = [route(ask, method, path) for method in METHODS]
    if any(one.startswith("2") for one in answers[4:]):
        ask.send("POST", "/_emulator/snapshots/routes/restore")
    return answers


def routes(ask):
    arrange_routes(ask)
    for line in (FOLDER / "routes.txt").read_text().splitlines():
        if line[0] != "#":
            path, *wanted = line.split()
            same(ask, f"route {path}", dict(zip(METHODS, wanted)), dict(zip(METHODS, row(ask, path))))


def operations(ask):
    document = ask("GET", "/openapi/v1.json", want={"openapi": str, "paths": dict})
    found = {f"{method.upper()} {path}": one.get("operationId") for path, item in document["paths"].items() for method, one in item.items()}
    same(ask, "operationId", dict(line.rsplit(" ", 1) for line in (FOLDER / "operations.txt").read_text().splitlines()), found)
