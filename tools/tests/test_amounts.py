"""A comparison has no verdict if it has compared under half of its usual amount."""

import pytest
from amounts import Amount, conclude
from timeline_parts import Step, Timeline
from verdicts import Verdict
from view_differences import Difference

TIMELINE = Timeline(seed=1, rooms={}, first_nodes=(), jobs={}, steps=(Step("wait"),) * 3)
AT_THIRD_STEP = Difference(TIMELINE, [{}, {}], {"response": 200}, {"response": 500})


@pytest.mark.parametrize(("compared", "differences", "code"), [(0, 0, 2), (49, 0, 2), (49, 1, 2), (50, 0, 0), (50, 1, 1), (300, 0, 0)])
def test_exit_code(capsys, compared, differences, code):
    assert conclude(Amount("steps", compared, usual=100), differences) == code

    output = capsys.readouterr().out
    assert output.startswith(f"{compared} steps compared (usually about 100), {differences} differ\n")
    assert ("no verdict" in output) == (code == 2)


@pytest.mark.parametrize(
    ("kind", "difference", "steps"),
    [("same", None, 3), ("known", AT_THIRD_STEP, 3), ("differs", AT_THIRD_STEP, 3), ("unsettled", AT_THIRD_STEP, 2), ("unsettled", None, 0)],
)
def test_timeline_counts_only_steps_with_a_result(kind, difference, steps):
    assert Verdict(kind, TIMELINE, difference=difference).compared_steps == steps
