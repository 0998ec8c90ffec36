"""Loads a script of 71344ee, which lies beside this folder (or where EARLIER says), so that both releases are checked by the same rules."""

import importlib.util
import os
import pathlib
import sys

HERE = pathlib.Path(__file__).resolve().parent


def load(name):
    path = pathlib.Path(os.environ.get("EARLIER", HERE.parent / "71344ee")) / f"{name}.py"
    if not path.exists():
        sys.exit(f"{path} is missing. Put this folder beside 71344ee, or name that folder in EARLIER.")
    spec = importlib.util.spec_from_file_location(f"earlier_{name}", path)
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module
