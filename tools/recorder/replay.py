"""Runs the replay of NomadNodes.Conformance for one recording. That project has the only rules of comparison."""

import os
import pathlib
import subprocess
import sys
import tempfile
from xml.etree import ElementTree

PROJECT = pathlib.Path(__file__).resolve().parents[2] / "tests" / "NomadNodes.Conformance"
# dotnet test reads this as a pattern below the working directory, so an absolute path matches nothing.
ASSEMBLY = "bin/Release/net11.0/NomadNodes.Conformance.dll"
# In the name of a test, xUnit cuts an argument after so many characters.
LONGEST_ID = 50


def build() -> None:
    result = subprocess.run(["dotnet", "build", PROJECT, "-c", "Release", "-v", "quiet"], capture_output=True, text=True, check=False)
    if result.returncode != 0:
        sys.exit(result.stdout + result.stderr)


def id_of(recording: pathlib.Path) -> str:
    return f"{recording.parent.name}/{recording.stem}"


def find_differences(recording: pathlib.Path, on_linux: bool, url: str = "") -> list[str]:
    """Replays the recording on the server at the URL. Without a URL, the replay starts NomadNodes."""
    tests = "LinuxConversationsTests" if on_linux else "RecordedConversationsTests"
    selection = f'FullyQualifiedName~{tests}&DisplayName~"{id_of(recording)[:LONGEST_ID]}"'
    with tempfile.TemporaryDirectory() as folder:
        report = pathlib.Path(folder, "results.trx")
        reporting = ["--report-xunit-trx", "--report-xunit-trx-filename", report.name]
        run = subprocess.run(
            ["dotnet", "test", ASSEMBLY, "--filter", selection, "--results-directory", folder, *reporting],
            cwd=PROJECT,
            env={**os.environ, "CONFORMANCE_URL": url},
            capture_output=True,
            text=True,
            check=False,
        )
        results = ElementTree.parse(report).findall(".//{*}UnitTestResult") if report.exists() else []
    if len(results) != 1:
        raise RuntimeError(f"The replay ran {len(results)} tests in place of one:\n{run.stdout}{run.stderr}")
    if results[0].get("outcome") == "Passed":
        return []
    return (results[0].findtext(".//{*}Message") or run.stdout).splitlines()
