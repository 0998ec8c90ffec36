"""The table of bench/versus.py shows at most three significant digits."""

import versus


def test_rates_and_their_ratios(capsys):
    versus.print_row("list", "/s", 18.33, 13984.1)

    assert capsys.readouterr().out == "| list | 18.3/s | 14,000/s | 763 |\n"


def test_times_are_better_if_they_are_shorter(capsys):
    versus.print_row("start", " ms", 999.6, 99.96)
    versus.print_row("start", " ms", 999.6, 1066.0)

    assert capsys.readouterr().out == "| start | 1,000 ms | 100 ms | 10.0 |\n| start | 1,000 ms | 1,070 ms | 0.9 |\n"
