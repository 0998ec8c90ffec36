#!/usr/bin/env python3
"""Prints the pytest plugin as one file, which a project can copy. build/renew-fixtures.sh saves it as samples/python/conftest.py.

The modules share one namespace in that file, so no two may define the same name.
"""

from __future__ import annotations

import ast
import sys
from collections import defaultdict
from pathlib import Path

SOURCE = "fixtures/python/pytest_nomadnodes"
PACKAGE = Path(__file__).resolve().parent.parent / SOURCE


class Module:
    def __init__(self, name: str) -> None:
        text = (PACKAGE / f"{name}.py").read_text("utf-8")
        tree = ast.parse(text)
        self.description = ast.get_docstring(tree) or ""
        self.imports = [statement for statement in tree.body if isinstance(statement, (ast.Import, ast.ImportFrom))]
        header = self.imports or tree.body[:1]
        self.code = "\n".join(text.splitlines()[header[-1].end_lineno :]).strip()
        self.names = [statement.name for statement in tree.body if isinstance(statement, (ast.ClassDef, ast.FunctionDef))]
        for statement in tree.body:
            if isinstance(statement, ast.Assign):
                self.names += map(ast.unparse, statement.targets)
            elif isinstance(statement, ast.AnnAssign):
                self.names.append(ast.unparse(statement.target))


def load(name: str, loaded: dict[str, Module]) -> None:
    """Adds a module after the ones that it imports."""
    module = Module(name)
    for statement in module.imports:
        if isinstance(statement, ast.ImportFrom) and statement.level > 0 and statement.module and statement.module not in loaded:
            load(statement.module, loaded)
    loaded[name] = module


def imports_of(modules: list[Module]) -> str:
    """Merges the imports from outside the package, in the order that ruff expects."""
    plain: set[str] = set()
    members: defaultdict[str, set[str]] = defaultdict(set)
    for statement in (statement for module in modules for statement in module.imports):
        names = map(ast.unparse, statement.names)
        if isinstance(statement, ast.Import):
            plain.update(names)
        elif statement.level == 0 and statement.module != "__future__":
            members[str(statement.module)].update(names)
    lines = [f"import {name}" for name in sorted(plain - {"pytest"})]
    lines += [f"from {module} import {', '.join(sorted(names))}" for module, names in sorted(members.items())]
    return "\n".join(["from __future__ import annotations", "", *lines, "", "import pytest"])


def main() -> None:
    loaded: dict[str, Module] = {}
    load("__init__", loaded)
    package = loaded.pop("__init__")
    modules = list(loaded.values())
    names = [name for module in modules for name in module.names]
    if repeated := {name for name in names if names.count(name) > 1}:
        sys.exit(f"Two modules of {SOURCE} define {', '.join(sorted(repeated))}. Rename one of them.")
    header = f'# Code generated from {SOURCE} of NomadNodes. DO NOT EDIT.\n"""{package.description}\n"""\n\n{imports_of(modules)}'
    parts = [f"# {name}.py: {module.description.splitlines()[0]}\n\n{module.code}" for name, module in loaded.items()]
    # Bytes have the same line ends on each system.
    sys.stdout.buffer.write((header + "\n\n" + "\n\n\n".join(parts) + "\n").encode())


if __name__ == "__main__":
    main()
