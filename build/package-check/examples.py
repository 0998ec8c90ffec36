"""Writes the C# examples of pages into a folder: a whole file as it is, statements as methods of one class.

usage: examples.py FOLDER PAGE...
"""
import pathlib
import re
import sys

folder, *pages = map(pathlib.Path, sys.argv[1:])
text = "".join(page.read_text(encoding="utf-8") for page in pages)
# The first block has the namespaces of all examples.
usings, *blocks = re.findall(r"^```csharp\n(.*?)^```", text, re.MULTILINE | re.DOTALL)
files = [block for block in blocks if re.search(r"^public .*class ", block, re.MULTILINE)]
statements = [block for block in blocks if block not in files]
methods = "".join(f"\n    public async Task Example{number}Async()\n    {{\n{block}\n    }}\n" for number, block in enumerate(statements, 1))

for number, block in enumerate(files, 1):
    (folder / f"Page{number}.cs").write_text(block, encoding="utf-8")
# The manual says that its examples share these variables.
(folder / "Statements.cs").write_text(f"""{usings}
public sealed class Statements(NomadServer nomad, NomadNode node)
{{{methods}}}
""", encoding="utf-8")
print(f"{len(pages)} pages: {len(files)} files, {len(statements)} examples")
