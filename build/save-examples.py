"""Writes the C# examples of pages into a folder: a whole file as it is, statements as methods of one class.

The statements of a guide are a test. Those of the reference are only compiled.

usage: save-examples.py FOLDER REFERENCE GUIDE...
"""
import pathlib
import re
import sys

from code_blocks import code_blocks

folder, reference, *guides = map(pathlib.Path, sys.argv[1:])
blocks = [(page, block.text) for page in [reference, *guides] for block in code_blocks(page) if block.language == "csharp"]
# No package has the program's entry point, so ExampleTests runs this example.
blocks = [(page, block) for page, block in blocks if "WebApplicationFactory<Program>" not in block]
# The first block has the namespaces of all examples.
_, usings = blocks.pop(0)
methods = ""

for number, (page, block) in enumerate(blocks, 1):
    name = f"{page.stem.title().replace('-', '')}{number}"
    if re.search(r"^public .*class ", block, re.MULTILINE):
        (folder / f"{name}.cs").write_text(block, encoding="utf-8")
    else:
        declaration = "internal" if page == reference else "[Fact]\n    public"
        methods += f"\n    {declaration} async Task {name}()\n    {{\n{block}    }}\n"

# The reference says that the examples share these variables and this cluster.
(folder / "Statements.cs").write_text(f"""{usings}
public sealed class Statements : IAsyncLifetime
{{
    private NomadServer nomad = null!;
    private NomadNode node = null!;

    public async ValueTask InitializeAsync()
    {{
        nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        node = (await nomad.Nodes.AddAsync(3))[0];
        await nomad.Jobs.RunAsync("web", count: 3);
    }}

    public async ValueTask DisposeAsync() => await nomad.DisposeAsync();
{methods}}}
""", encoding="utf-8")
print(f"{1 + len(guides)} pages: {len(blocks)} examples")
