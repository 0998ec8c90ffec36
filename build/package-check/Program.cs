using System.IO.Compression;
using System.Reflection.PortableExecutable;
using System.Text.Json;
using NomadNodes.Testing;

// The packages themselves.
foreach (var name in new[] { "NomadNodes.Filtering", "NomadNodes.Server", "NomadNodes.Testing", "NomadNodes.Testing.AspNetCore" })
{
    var file = Directory.GetFiles(args[0], $"{name}.*.nupkg").Single(path => char.IsDigit(Path.GetFileName(path)[name.Length + 1]));
    using var package = ZipFile.OpenRead(file);
    foreach (var entry in new[] { "README.md", $"lib/net11.0/{name}.dll", $"lib/net11.0/{name}.xml" })
    {
        if (package.GetEntry(entry) is null) throw new InvalidOperationException($"{file} has no {entry}.");
    }

    using var reader = new StreamReader(package.GetEntry($"{name}.nuspec")!.Open());
    if (!reader.ReadToEnd().Contains(
        "<license type=\"expression\">MIT</license>",
        StringComparison.Ordinal)) throw new InvalidOperationException($"{file} says no licence.");
    if (!File.Exists(Path.ChangeExtension(file, ".snupkg"))) throw new InvalidOperationException($"{file} has no symbols beside it.");
}

// All packages, also those of the command.
const string Notices = "THIRD-PARTY-NOTICES.txt";
foreach (var file in Directory.GetFiles(args[0], "*.nupkg"))
{
    using var package = ZipFile.OpenRead(file);
    if (package.GetEntry(Notices) is null) throw new InvalidOperationException($"{file} has no {Notices}.");
}

// The installed command.
if (!File.Exists(Path.Combine(args[1], Notices))) throw new InvalidOperationException($"The installed command has no {Notices}.");
foreach (var name in new[] { "nomadnodes.dll", "NomadNodes.Server.dll" })
{
    using var assembly = new PEReader(File.OpenRead(Path.Combine(args[1], name)));
    var isCompiledAhead = assembly.PEHeaders.CorHeader!.ManagedNativeHeaderDirectory.Size > 0;
    if (!isCompiledAhead) throw new InvalidOperationException($"The installed {name} is not compiled ahead.");
}

var runtime = File.ReadAllText(Path.Combine(args[1], "nomadnodes.runtimeconfig.json"));
if (!runtime.Contains("\"rollForward\": \"Major\"")) throw new InvalidOperationException($"The command does not roll forward: {runtime}");

// The libraries in use.
await using var nomad = await NomadServer.StartAsync(o => o.Acl = true);
var node = await nomad.Nodes.AddAsync(n => n.Named("packed"));
using var http = nomad.CreateClient();
var nodes = await http.GetFromJsonAsync<JsonElement>("/v1/nodes");
if (nodes[0].GetProperty("ID").GetString() != node.ID) throw new InvalidOperationException($"The server shows {nodes}.");
var page = await http.GetStringAsync("/_emulator/docs/sweep.md");
if (!page.StartsWith("# ", StringComparison.Ordinal)) throw new InvalidOperationException($"The manual has the page {page}.");
var loaded = AppDomain.CurrentDomain.GetAssemblies()
    .Select(assembly => assembly.GetName().Name!)
    .Where(name =>
        name.Contains("Sqlite", StringComparison.OrdinalIgnoreCase) || name.Contains("EntityFramework", StringComparison.Ordinal));
if (loaded.Any()) throw new InvalidOperationException($"A server in memory loads {string.Join(", ", loaded)}.");
Console.WriteLine("The packages are complete, and a program that has nothing else starts a server.");
