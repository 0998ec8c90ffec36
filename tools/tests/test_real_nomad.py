"""The tools exit with 2 unless they have a real Nomad."""

import contextlib
from types import SimpleNamespace

import pytest
import real_server
from raw_http import Response


@pytest.fixture
def install_nomad(tmp_path, monkeypatch):
    program = tmp_path / "nomad"
    monkeypatch.setenv("NOMAD_BIN", str(program))

    def install(version_output, health_status):
        program.write_text(f"#!/bin/sh\n[ \"$1\" = --version ] && echo '{version_output}'\n")
        program.chmod(0o755)
        monkeypatch.setattr(real_server, "new_server", lambda changes: contextlib.nullcontext(SimpleNamespace(port=0)))
        monkeypatch.setattr(real_server, "send", lambda port, request: Response(health_status, {}, ""))

    return install


def assert_refused(capsys, reason):
    with pytest.raises(SystemExit) as ended:
        real_server.require_real_nomad()
    assert ended.value.code == 2
    assert reason in capsys.readouterr().err


def test_real_nomad_is_accepted(install_nomad):
    install_nomad("Nomad v1.11.3", health_status=404)
    assert real_server.require_real_nomad() == "1.11.3"


def test_missing_program_is_refused(tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("NOMAD_BIN", str(tmp_path / "nomad"))
    assert_refused(capsys, "There is no program")


def test_nomadnodes_is_refused(install_nomad, capsys):
    install_nomad("Nomad v2.0.6-dev\nNomadNodes v0.11.0", health_status=200)
    assert_refused(capsys, "--version")


def test_wrapper_that_starts_nomadnodes_is_refused(install_nomad, capsys):
    install_nomad("Nomad v1.11.3", health_status=200)
    assert_refused(capsys, "/_emulator/health")
