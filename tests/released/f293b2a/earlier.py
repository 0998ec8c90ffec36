"""Loads a script of an earlier release, so that all are checked by the same rules. 71344ee lies beside this folder (or where EARLIER
says), and 3f39038 beside that."""

import importlib.util
import os
import pathlib
import sys

HERE = pathlib.Path(__file__).resolve().parent
FIRST = pathlib.Path(os.environ.get("EARLIER", HERE.parent / "71344ee")).resolve()


def load(name, release="71344ee"):
    """The scripts of 3f39038 import this module, too: so they read their lists from this folder."""
    path = (FIRST if release == "71344ee" else FIRST.parent / release) / f"{name}.py"
    if not path.exists():
        sys.exit(f"{path} is missing. Put this folder beside 71344ee and 3f39038, or name the first of them in EARLIER.")
    spec = importlib.util.spec_from_file_location(f"earlier_{release}_{name}", path)
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module
