"""Gives later releases the check of data directories that the first release has, so that all have the same rules."""

import importlib.util
import pathlib
from types import ModuleType

RELEASED = pathlib.Path(__file__).resolve().parent


def load_check(folder: pathlib.Path) -> ModuleType:
    """Returns 71344ee/check.py, set to read the data directories in the folder."""
    specification = importlib.util.spec_from_file_location("first_check", RELEASED / "71344ee" / "check.py")
    module = importlib.util.module_from_spec(specification)
    specification.loader.exec_module(module)
    module.HERE = folder
    return module
