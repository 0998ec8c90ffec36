namespace NomadNodes.Tests.Processes;

[Trait("Level", "Landing")]
public sealed class RehearseMemoryTests
{
    [Fact]
    public async Task SeedThatExceedsTheHeap_FailsWithAdvice()
    {
        using var directory = new AgentDirectory();
        directory.Environment["DOTNET_GCHeapHardLimit"] = "0x4000000";
        // The seed is read as a whole before it is parsed, so its content does not matter.
        await using (var seed = File.Create(Path.Combine(directory.Path, "seed.json")))
        {
            seed.SetLength(80 << 20);
        }

        var (code, _, errors) = await AgentProcess.RunAsync(directory, "rehearse", "--seed", "seed.json", "--drain", "Name == a");

        Assert.Equal(1, code);
        Assert.Contains("Give its process more memory", errors, StringComparison.Ordinal);
    }
}
