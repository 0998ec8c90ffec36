"""Saves the files of a guide as its reader does: a C# block after the words "`FILE`:" is that file.

usage: save-guide.py FOLDER PAGE
"""
import pathlib
import sys

from code_blocks import code_blocks

folder, page = map(pathlib.Path, sys.argv[1:])
files = [(block.file, block.text) for block in code_blocks(page) if block.language == "csharp" and block.file]
if not files or len(files) != page.read_text(encoding="utf-8").count("```csharp"):
    sys.exit(f"{page} must name a file for each C# block.")

for name, content in files:
    (folder / name).write_text(content, encoding="utf-8")
print(f"{page}: {len(files)} files")
