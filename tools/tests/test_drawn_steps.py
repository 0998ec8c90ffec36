"""The histories and the timelines get their steps from a play on NomadNodes, so a change of its defaults can leave them without any."""

import os
import pathlib

import pytest
from amounts import Amount
from crowds import emulated_stage
from drawing import draw
from emulated_player import emulated_players
from histories import USUAL_STEPS_OF_A_HISTORY
from known_differences import DOCUMENTED, first_trigger
from player import Trial
from random_histories import Grammar
from timelines import USUAL_STEPS_OF_A_TIMELINE

VERSION = "1.11.3"


@pytest.fixture
def program():
    folder = os.environ.get("PUBLISHED_SERVER") or pathlib.Path(__file__).parents[2] / "artifacts" / "server"
    program = pathlib.Path(folder, "nomadnodes")
    assert program.exists(), f"Run: dotnet publish src/NomadNodes.Agent -c Release -o {folder}"
    return str(program)


def test_timelines_have_steps(program):
    with emulated_players(program, VERSION, slow=1, count=1) as [player]:
        timelines = [draw(player, seed)[0] for seed in (1, 2)]

    amount = Amount("steps", sum(len(timeline.steps) for timeline in timelines), USUAL_STEPS_OF_A_TIMELINE * len(timelines))
    assert not amount.is_too_small, amount


def test_histories_have_steps(program):
    histories = [Grammar(seed).history() for seed in range(1, 7)]

    with emulated_stage(program, port=0, version=VERSION, is_shared=True) as stage:
        plays = stage.play([Trial(history) for history in histories])

    steps = sum(first_trigger(history, states, list(DOCUMENTED))[0] for history, states in zip(histories, plays, strict=True))
    amount = Amount("steps", steps, USUAL_STEPS_OF_A_HISTORY * len(histories))
    assert not amount.is_too_small, amount
