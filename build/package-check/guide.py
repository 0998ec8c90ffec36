"""Saves the files of a guide as its reader does: a C# block after the words "`FILE`:" is that file.

usage: guide.py FOLDER PAGE
"""
import pathlib
import re
import sys

folder, page = map(pathlib.Path, sys.argv[1:])
text = page.read_text(encoding="utf-8")
files = re.findall(r"`([\w./]+)`:\n\n```csharp\n(.*?)^```", text, re.MULTILINE | re.DOTALL)
if not files or len(files) != text.count("```csharp"):
    sys.exit(f"{page} must name a file for each C# block.")

for name, content in files:
    (folder / name).write_text(content, encoding="utf-8")
print(f"{page}: {len(files)} files")
