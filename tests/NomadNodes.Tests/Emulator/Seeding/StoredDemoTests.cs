using System.Text;
using NomadNodes.Emulator;
using NomadNodes.Model;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class StoredDemoTests
{
    [Fact]
    public void TheStoredDemo_IsGeneratedFromItsSeed()
    {
        var path = Repository.PathOf("src", "NomadNodes", "Seeds", "demo.stored");
        var errors = new DocumentErrors();
        var seed = StateDocumentReader.Read(File.ReadAllBytes(Path.ChangeExtension(path, "json")), errors);
        Assert.Empty(errors);

        var generated = TextOf(seed!);
        var copy = Path.Combine(AppContext.BaseDirectory, "demo.stored");
        File.WriteAllText(copy, generated);

        Assert.True(generated == File.ReadAllText(path), $"demo.json or a record has changed. Copy {copy} to {path}.");
        Assert.Equal(generated, TextOf(DemoSeed.Read()));
    }

    private static string TextOf(StateDocument seed) => string.Join(
        '\n',
        Lines(seed.NodePools, NodePool.WriteStored),
        Lines(seed.Namespaces, Namespace.WriteStored),
        Lines(seed.Nodes, Node.WriteStored),
        Lines(seed.Jobs, Job.WriteStored),
        Lines(seed.Allocs, Allocation.WriteStored));

    private static string Lines<T>(IEnumerable<T>? records, Action<StoredWriter, T> write) =>
        string.Concat((records ?? []).Select(record => Encoding.UTF8.GetString(StoredWriter.Write(record, write)) + '\n'));
}
