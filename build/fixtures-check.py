#!/usr/bin/python3
"""Installs the wheel, the pytest plugin and the Go module outside the checkout, as users do, and runs the tests of their guides.

    build/fixtures-check.py FILE

FILE is the self-contained file for this Linux machine. Needs git and go. Nothing is downloaded, so the Python that runs this script
needs pytest, pip, setuptools and wheel: build/tools.sh python3-pytest python3-pip python3-setuptools python3-wheel
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import venv
from pathlib import Path

from code_blocks import code_blocks

ROOT = Path(__file__).resolve().parent.parent
DESCRIBE_PACKAGE = """
import importlib.metadata, re
package = importlib.metadata.distribution("pytest-nomadnodes")
requires = [re.sub("[ ()]", "", requirement).replace('"', "'") for requirement in package.requires]
print(package.version, requires, package.metadata.get_all("Provides-Extra"))
print(package.metadata["Requires-Python"], list(package.entry_points))
print([file.name for file in package.files if file.name == "LICENSE"], package.metadata.get_payload().split("\\n")[0])
"""


class Project:
    """A user's folder with the files of a guide, and the variables of the user's shell."""

    def __init__(self, folder: Path, guide: str, path: str) -> None:
        self.folder = folder
        self.guide = (ROOT / "docs" / guide).read_text("utf-8")
        self.files = [block for block in code_blocks(ROOT / "docs" / guide) if block.file]
        self.variables = {"PATH": path, "HOME": str(Path.home()), "DOTNET_BUNDLE_EXTRACT_BASE_DIR": str(folder.parent / "extracted")}
        folder.mkdir()
        for name, language, text in self.files:
            if language != "diff":
                (folder / name).write_text(text, "utf-8")

    def fix_bugs(self) -> None:
        for name, language, text in self.files:
            if language == "diff":
                old, new = ("".join(re.findall(rf"(?m)^[{marker}](.*\n)", text)) for marker in "-+")
                (self.folder / name).write_text((self.folder / name).read_text("utf-8").replace(old, new), "utf-8")

    def run(self, *command: str | Path, prints: str = "", code: int = 0, **variables: str) -> str:
        environment = {**self.variables, **variables}
        ended = subprocess.run(command, cwd=self.folder, env=environment, capture_output=True, text=True, timeout=600, check=False)
        output = ended.stdout + ended.stderr
        if ended.returncode != code or prints not in output:
            line = " ".join(map(str, command))
            sys.exit(f"{output}\nfixtures: {line} ended with {ended.returncode}. Expected {code}, and the text '{prints}'.")
        return output

    def install(self, requirement: str | Path) -> Path:
        """Returns the Python of a new environment, which is never activated. pytest comes from the system."""
        venv.create(self.folder / ".venv", system_site_packages=True, symlinks=True)
        python = self.folder / ".venv/bin/python"
        self.run(python, "-m", "pip", "install", "--no-index", "--no-build-isolation", requirement, PATH=os.environ["PATH"])
        return python


def make_wheel(scratch: Path, file: Path) -> Path:
    """The new wheel replaces that of an earlier version, and the file of an earlier version gets no wheel."""
    wheels, outdated = scratch / "wheels", scratch / file.name
    command: list[str | Path] = [sys.executable, ROOT / "build/wheels.py", wheels]
    outdated.write_bytes(re.sub(rb'"nomadnodes/[^"]*', b'"nomadnodes/0.1.0', file.read_bytes()))
    if b"has version 0.1.0" not in subprocess.run([*command, outdated], capture_output=True, check=False).stderr:
        sys.exit("fixtures: the file of an earlier version has got a wheel.")
    wheels.mkdir()
    (wheels / "pytest_nomadnodes-0.1.0-py3-none-win_amd64.whl").touch()
    subprocess.run([*command, file], check=True)
    [wheel] = wheels.iterdir()
    return wheel


def check_wheel(scratch: Path, file: Path) -> tuple[Path, str]:
    """Returns the installed program, and the description of the package."""
    wheel = make_wheel(scratch, file)
    # The PATH has no dotnet, and a program that must not be used.
    (scratch / "other").mkdir()
    (scratch / "other/nomadnodes").symlink_to("/bin/false")
    project = Project(scratch / "with-wheel", "python.md", path=str(scratch / "other"))
    python = project.install(wheel)
    program = python.with_name("nomadnodes")
    if not any(project.folder.glob(".venv/**/pytest_nomadnodes-*.dist-info/THIRD-PARTY-NOTICES.txt")):
        sys.exit("fixtures: the wheel has no third-party notices.")

    project.run(python, "-m", "pytest", prints="The Deadline of a drain is in nanoseconds", code=1)
    project.fix_bugs()
    project.run(python, "-m", "pytest", prints="5 passed")
    project.run(program, "exec", "--sweep", "--failures", "error", "--", python, "-m", "pytest", "-k", "no_force")
    version = project.run(python, "-c", "import pytest_nomadnodes; print(pytest_nomadnodes.__version__)").strip()
    project.run(program, "--version", prints=f"NomadNodes v{version}")
    # The guide's conftest.py needs the address that the plugin sets.
    for name in ("pytest.ini", "conftest.py"):
        (project.folder / name).unlink()
    project.run(python, "-m", "pytest", prints="fixture 'nomad' not found", code=1)
    return program, project.run(python, "-c", DESCRIBE_PACKAGE)


def check_git_url(scratch: Path, clone: Path, programs: Path, description_of_wheel: str) -> None:
    project = Project(scratch / "with-git", "python.md", path="/nonexistent")
    python = project.install(f"git+{clone.as_uri()}#subdirectory=fixtures/python")
    project.fix_bugs()

    project.run(python, "-m", "pytest", prints="nomadnodes is not on the PATH: install", code=1)
    project.run(python, "-m", "pytest", "-k", "no_force", prints="1 passed", PATH=str(programs))
    project.run(python, "-c", DESCRIBE_PACKAGE, prints=description_of_wheel)


def check_module(scratch: Path, programs: Path) -> None:
    project = Project(scratch / "with-module", "go.md", path=f"{programs}{os.pathsep}{os.environ['PATH']}")
    # These files show that the module works with an older Go, too. The other tests need Go 1.25, so GoGuideTests runs them.
    for name in {block.file for block in project.files} - {"drain.go", "run_test.go"}:
        (project.folder / name).unlink()
    for line in re.findall(r"(?m)^go mod .*", project.guide):
        project.run(*line.split(), GOPROXY="off")
    project.run("go", "test", "-count=1", "-v", "./...", prints="--- PASS", GOPROXY="off")


def make_clone(clone: Path) -> None:
    """A real clone would lack the changes that are not committed."""
    shutil.copytree(ROOT / "fixtures", clone / "fixtures")
    shutil.copy(ROOT / ".gitignore", clone)
    git = ["git", "-c", "user.name=check", "-c", "user.email=check@nomad.example"]
    for command in (["init", "-q"], ["add", "."], ["commit", "-q", "-m", "Add the fixtures"]):
        # Without the user's variables, Git reads no personal settings, and finds no other repository.
        subprocess.run([*git, *command], cwd=clone, env={"PATH": os.environ["PATH"]}, check=True)


def main() -> None:
    if len(sys.argv) != 2 or not Path(sys.argv[1]).is_file():
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as name:
        scratch = Path(name)
        clone, programs = scratch / "nomadnodes", scratch / "programs"
        make_clone(clone)
        program, description = check_wheel(scratch, Path(sys.argv[1]))
        programs.mkdir()
        (programs / "nomadnodes").symlink_to(program)
        check_git_url(scratch, clone, programs, description)
        check_module(scratch, programs)
    print("fixtures: the wheel, the plugin from a git URL and the Go module pass the tests of their guides")


if __name__ == "__main__":
    main()
