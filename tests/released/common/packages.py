"""Reads the public names of the pytest plugin and the Go module from the packages in fixtures/."""

import ast
import re

from common.names import go_names, python_names


def names_and_keywords(text):
    yield from python_names(text)
    for one in ast.walk(ast.parse(text)):
        if isinstance(one, ast.FunctionDef):
            yield from (f"{one.name}({keyword.arg}=)" for keyword in one.args.kwonlyargs)


def read(paths):
    return [path.read_text("utf-8") for path in sorted(paths)]


def exported(file):
    """The names that a module defines or imports."""
    for one in ast.parse(file.read_text("utf-8")).body:
        if isinstance(one, (ast.ClassDef, ast.FunctionDef)):
            yield one.name
        elif isinstance(one, ast.ImportFrom) and one.names[0].name == "*":
            yield from exported(file.with_name(f"{one.module.split('.')[-1]}.py"))
        elif isinstance(one, ast.ImportFrom):
            yield from (name.asname or name.name for name in one.names)


def plugin_names(folder):
    """The plugin is a file or a package. In a package, a class or a fixture counts only if __init__.py has its name."""
    package = folder / "pytest_nomadnodes"
    if not (package / "__init__.py").exists():
        yield from names_and_keywords("".join(read(folder.glob("pytest_nomadnodes.py"))))
        return
    public = set(exported(package / "__init__.py"))
    for name in names_and_keywords("\n".join(read(package.rglob("*.py")))):
        if name.endswith("=)") or name.removeprefix("fixture ").split(".")[0] in public:
            yield name


def module_names(folder):
    """Tests do not count. Some users do not get a file with a build tag, so its names count only together with that tag."""
    for text in read(set(folder.glob("*.go")) - set(folder.glob("*_test.go"))):
        tags = re.findall(r"(?m)^//go:build (.*)", text)
        yield from (" with ".join([name, *tags]) for name in go_names(text))


def package_names(source):
    """Of the Go module's path, only the end counts, because the host is a placeholder."""
    python, go = source / "fixtures/python", source / "fixtures/go"
    project = re.findall(r'(?m)^name = ".*"', "".join(read(python.glob("pyproject.toml"))))
    module = re.findall(r"(?m)^module .*(/fixtures/go)$", "".join(read(go.glob("go.mod"))))
    yield from (f"python: {name}" for name in [*project, *plugin_names(python)])
    yield from (f"go: {name}" for name in [*module, *module_names(go / "nomadtest")])
