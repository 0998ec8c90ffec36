"""Ends each comparison. Two servers always agree if nothing is compared, so a comparison must show how much it has compared."""

from dataclasses import dataclass

from real_server import CANNOT_COMPARE


@dataclass
class Amount:
    """The steps or values that a run has compared, and how many a run with its arguments usually compares."""

    unit: str
    compared: int
    usual: float

    @property
    def is_too_small(self) -> bool:
        return self.compared < self.usual / 2


def conclude(amount: Amount, differences: int) -> int:
    """Prints the last lines of a comparison, and returns its exit code."""
    print(f"{amount.compared} {amount.unit} compared (usually about {amount.usual:.0f}), {differences} differ")
    if amount.is_too_small:
        print(f"There is no verdict, because this is under half of the usual number of {amount.unit}.")
        return CANNOT_COMPARE
    return 1 if differences else 0
