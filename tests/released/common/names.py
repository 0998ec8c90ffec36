"""Checks that a checkout still has the public names of a release.

Each line of api/PROJECT.txt must be in src/PROJECT/PublicAPI.*.txt, and not be marked *REMOVED*. The build holds those files against the
code. Each line of fixtures.txt must be among the names of the fixtures for Python and Go. In Python, a parameter keeps its name and its
position.
"""

import ast
import pathlib
import re
import sys

from common.release import CORRECTED, FOLDER, summary, usage


def declared(folder):
    lines = {
        line.strip()
        for path in folder.glob("PublicAPI.*.txt")
        for line in path.read_text("utf-8-sig").splitlines()
        if line.strip() and line[0] != "#"
    }
    return {line for line in lines if not line.startswith("*REMOVED*") and "*REMOVED*" + line not in lines}


def python_members(text):
    body = ast.parse(text).body
    classes = {one.name: one for one in body if isinstance(one, ast.ClassDef)}
    for one in body:
        if isinstance(one, ast.FunctionDef) and any("fixture" in ast.unparse(mark) for mark in one.decorator_list):
            yield f"fixture {one.name}"
        elif isinstance(one, ast.ClassDef):
            members = members_of(one, classes)
            yield from (f"{one.name}.{name}" for name in re.findall(r"self\.(\w+)(?::.*)? = ", "\n".join(map(ast.unparse, members))))
            for method in {member.name: member for member in members if isinstance(member, ast.FunctionDef)}.values():
                yield from (f"{one.name}.{method.name}({', '.join(form)})" for form in call_forms(method.args))


def members_of(one, classes):
    """The inherited members come first, so that an override replaces them."""
    bases = [classes[name] for name in map(ast.unparse, reversed(one.bases)) if name in classes]
    return [member for base in bases for member in members_of(base, classes)] + one.body


def call_forms(arguments):
    """Each list of parameters with which a method can be called. So a new optional parameter at the end passes, and a new **."""
    names = [one.arg for one in arguments.args[1:]]
    rests = [["*"] * bool(arguments.vararg) + named for named in ([], ["**"] * bool(arguments.kwarg))]
    return [names[:count] + rest for count in range(len(names) - len(arguments.defaults), len(names) + 1) for rest in rests]


def go_members(text):
    yield from re.findall(r"(?m)^package \w+", text)
    yield from re.findall(r"(?m)^(?:func|type) ([A-Z]\w*)", text)
    yield from (".".join(method) for method in re.findall(r"(?m)^func \(\w+ \*?(\w+)\) ([A-Z]\w*)", text))
    for name, fields in re.findall(r"(?ms)^type (\w+) struct \{$(.*?)^\}", text):
        yield from (f"{name}.{field}" for field in re.findall(r"(?m)^\t([A-Z]\w*)", fields))


def python_names(text):
    yield from python_members(text)
    for one in ast.parse(text).body:
        if isinstance(one, ast.ClassDef):
            yield from (f"{one.name}.{ast.unparse(member.targets[0])}" for member in one.body if isinstance(member, ast.Assign))


def go_names(text):
    yield from go_members(text)
    yield from re.findall(r"(?m)^(?:const|var) ([A-Z]\w*)", text)
    for block in re.findall(r"(?ms)^(?:const|var) \($(.*?)^\)", text):
        yield from re.findall(r"(?m)^\t([A-Z]\w*)", block)


def copied_names(in_python, in_go, source):
    """The names of the fixtures in samples/, which users copy."""
    for language, file, names in [("python", "conftest.py", in_python), ("go", "nomadtest/nomadtest.go", in_go)]:
        path = source / "samples" / language / file
        if path.exists():
            yield from (f"{language}: {name}" for name in names(path.read_text("utf-8")))


def main(fixture_names=None):
    """fixture_names gets the names for fixtures.txt from the checkout, if the release has that file."""
    if len(sys.argv) != 2 or not pathlib.Path(sys.argv[1], "src").is_dir():
        usage()
    source, wanted, there = pathlib.Path(sys.argv[1]), [], set()
    if fixture_names:
        wanted, there = (FOLDER / "fixtures.txt").read_text("utf-8").splitlines(), set(fixture_names(source))
    for path in sorted((FOLDER / "api").glob("*.txt")):
        wanted += [f"{path.stem}: {line}" for line in path.read_text("utf-8").splitlines()]
        there |= {f"{path.stem}: {line}" for line in declared(source / "src" / path.stem)}
    gone = [f"{line}: is gone" for line in wanted if line not in there]
    failed = [text for text in gone if not any(right.search(text) for right in CORRECTED)]
    for text in failed:
        print(f"FAILED {text}")
    return summary(len(wanted) - len(failed), len(failed))
