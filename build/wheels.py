#!/usr/bin/env python3
"""Makes wheels of the pytest plugin that carry the program. Needs Python 3.11 or later, and no package.

    build/wheels.py OUT            the wheel for this machine; needs the .NET SDK and bash
    build/wheels.py OUT FILE...    a wheel for each file of build/single-files.sh

It removes the plugin's wheels of other versions from OUT.
"""

import base64
import hashlib
import re
import shutil
import stat
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path
from typing import Any

if sys.version_info < (3, 11):
    sys.exit(__doc__)

import tomllib

ROOT = Path(__file__).resolve().parent.parent
PLUGIN = ROOT / "fixtures" / "python"
# The oldest systems that .NET 11 supports. The version of glibc is read from the file, because its SQLite needs a newer one.
PLATFORMS = {
    "nomadnodes-linux-x64": "manylinux_2_{glibc}_x86_64",
    "nomadnodes-linux-arm64": "manylinux_2_{glibc}_aarch64",
    "nomadnodes-linux-musl-x64": "musllinux_1_2_x86_64",
    "nomadnodes-linux-musl-arm64": "musllinux_1_2_aarch64",
    "nomadnodes-osx-x64": "macosx_15_0_x86_64",
    "nomadnodes-osx-arm64": "macosx_15_0_arm64",
    "nomadnodes-win-x64.exe": "win_amd64",
    "nomadnodes-win-arm64.exe": "win_arm64",
}


def platform_of(file: Path, program: bytes) -> str:
    glibc = max(map(int, re.findall(rb"GLIBC_2\.(\d+)", program)), default=None)
    if glibc is None and "{glibc}" in PLATFORMS[file.name]:
        sys.exit(f"{file} is no program for Linux with glibc.")
    return PLATFORMS[file.name].format(glibc=glibc)


def python_version(version: str) -> str:
    """Writes a prerelease such as 0.2.0-rc.1 as Python does."""
    if not (parts := re.fullmatch(r"([\d.]+)(?:-(?:(a)lpha|(b)eta|(rc))\.?(\d+))?", version)):
        sys.exit(f"A wheel cannot have the version {version}. Name a prerelease -alpha.N, -beta.N or -rc.N.")
    return "".join(parts.groups(default=""))


def only_with(extra: str, dependency: str) -> str:
    package, _, condition = dependency.partition("; ")
    return f"{package}; ({condition}) and extra == '{extra}'" if condition else f"{package}; extra == '{extra}'"


def metadata_of(project: dict[str, Any]) -> str:
    extras = project["optional-dependencies"]
    headers = [
        "Metadata-Version: 2.1",
        f"Name: {project['name']}",
        f"Version: {python_version(project['version'])}",
        f"Summary: {project['description']}",
        *(f"Classifier: {classifier}" for classifier in project["classifiers"]),
        f"Requires-Python: {project['requires-python']}",
        *(f"Requires-Dist: {dependency}" for dependency in project["dependencies"]),
        *(f"Provides-Extra: {extra}" for extra in extras),
        *(f"Requires-Dist: {only_with(extra, dependency)}" for extra in extras for dependency in extras[extra]),
        "Description-Content-Type: text/markdown",
    ]
    return "\n".join([*headers, "", (PLUGIN / project["readme"]).read_text("utf-8")])


def record_of(path: str, content: bytes) -> str:
    digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()
    return f"{path},sha256={digest},{len(content)}\n"


def require_version(file: Path, program: bytes, version: str) -> None:
    """A file of another system cannot run here, but it contains its nomadnodes.deps.json."""
    built = re.search(rb'"nomadnodes/(\d[^"]*)": {', program)
    if built and built[1].decode() != version:
        sys.exit(f"{file} has version {built[1].decode()}, not {version}. Build it again with build/single-files.sh.")


def remove_other_versions(wheel: Path) -> None:
    name, version, *_ = wheel.name.split("-")
    for other in wheel.parent.glob(f"{name}-*.whl"):
        if not other.name.startswith(f"{name}-{version}-"):
            other.unlink()
            print(f"removed {other}")


def make_wheel(file: Path, out: Path) -> Path:
    project = tomllib.loads((PLUGIN / "pyproject.toml").read_text("utf-8"))["project"]
    name = f"{project['name'].replace('-', '_')}-{python_version(project['version'])}"
    program = file.read_bytes()
    require_version(file, program, project["version"])
    tag = f"py3-none-{platform_of(file, program)}"
    script, record = f"{name}.data/scripts/nomadnodes{file.suffix}", f"{name}.dist-info/RECORD"
    contents = {
        **{module.relative_to(PLUGIN).as_posix(): module.read_bytes() for module in sorted(PLUGIN.glob("pytest_nomadnodes/**/*.py"))},
        script: program,
        f"{name}.dist-info/LICENSE": (PLUGIN / "LICENSE").read_bytes(),
        f"{name}.dist-info/THIRD-PARTY-NOTICES.txt": (ROOT / "THIRD-PARTY-NOTICES.txt").read_bytes(),
        f"{name}.dist-info/METADATA": metadata_of(project).encode(),
        f"{name}.dist-info/WHEEL": f"Wheel-Version: 1.0\nGenerator: NomadNodes\nRoot-Is-Purelib: false\nTag: {tag}\n".encode(),
    }
    contents[record] = ("".join(record_of(path, content) for path, content in contents.items()) + f"{record},,\n").encode()

    out.mkdir(parents=True, exist_ok=True)
    wheel = out / f"{name}-{tag}.whl"
    with zipfile.ZipFile(wheel, "w") as archive:
        for path, content in contents.items():
            entry = zipfile.ZipInfo(path)
            entry.external_attr = (stat.S_IFREG | (0o755 if path == script else 0o644)) << 16
            archive.writestr(entry, content, zipfile.ZIP_DEFLATED)
    return wheel


def make_own_file(folder: Path) -> Path:
    query = ["dotnet", "msbuild", "src/NomadNodes.Agent", "-getProperty:NETCoreSdkPortableRuntimeIdentifier"]
    # The first run of the SDK prints its welcome before the value.
    system = subprocess.check_output(query, cwd=ROOT, text=True).split()[-1]
    # Windows would prefer the bash of WSL to that of the PATH.
    subprocess.run([shutil.which("bash") or "bash", "build/single-files.sh", folder.as_posix(), system], cwd=ROOT, check=True)
    [file] = folder.glob("nomadnodes-*")
    return file


def main() -> None:
    if len(sys.argv) < 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    out, *files = map(Path, sys.argv[1:])
    try:
        with tempfile.TemporaryDirectory() as scratch:
            for file in files or [make_own_file(Path(scratch))]:
                if file.name not in PLATFORMS:
                    sys.exit(f"{file} does not name its system. Use one of these names: {', '.join(PLATFORMS)}.")
                wheel = make_wheel(file, out)
                print(f"made {wheel}")
                remove_other_versions(wheel)
    except (OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"{error}\n\n{__doc__}")


if __name__ == "__main__":
    main()
