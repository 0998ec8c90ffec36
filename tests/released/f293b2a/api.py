#!/usr/bin/env python3
"""Do the .NET packages of a later version still have every public type and member of f293b2a?

    api.py SOURCE

SOURCE is a checkout. Each line of api/PROJECT.txt must be in src/PROJECT/PublicAPI.*.txt, and not be marked *REMOVED*. The build holds
those files against the code.
"""

import pathlib
import sys

sys.dont_write_bytecode = True
import earlier

CORRECTED = earlier.load("control").CORRECTED


def declared(folder):
    lines = {
        line.strip()
        for path in folder.glob("PublicAPI.*.txt")
        for line in path.read_text("utf-8-sig").splitlines()
        if line.strip() and line[0] != "#"
    }
    return {line for line in lines if not line.startswith("*REMOVED*") and "*REMOVED*" + line not in lines}


def main():
    if len(sys.argv) != 2 or not pathlib.Path(sys.argv[1], "src").is_dir():
        sys.exit(__doc__)
    passed = failed = 0
    for path in sorted((earlier.HERE / "api").glob("*.txt")):
        there = declared(pathlib.Path(sys.argv[1], "src", path.stem))
        for line in path.read_text("utf-8").splitlines():
            if line in there or any(right.search(f"{path.stem}: {line}: is gone") for right in CORRECTED):
                passed += 1
            else:
                failed += 1
                print(f"FAILED {path.stem}: {line}: is gone")
    print(f"{passed} passed, {failed} failed")
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
