using System.Net;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests;

/// <summary>The options that name the seed of a server.</summary>
public sealed class SeedOptionTests
{
    [Theory]
    [InlineData("demo", true)]
    [InlineData("empty", false)]
    public async Task StartAsync_HasTheSeed(string seed, bool hasNodes)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Seed = seed);

        Assert.Equal(hasNodes, (await nomad.Nodes.ListAsync()).Count > 0);
    }

    [Fact]
    public async Task StartAsync_HasWhatTheDocumentSays_AlsoAfterAReset()
    {
        await using var nomad = await NomadServer.StartAsync(o =>
            o.SeedDocument = """{"NodePools": [{"Name": "gpu"}], "Nodes": [{"Name": "a", "NodePool": "gpu"}]}""");

        await nomad.Nodes.AddAsync();
        await nomad.State.ResetAsync();

        Assert.Equal(["a"], (await nomad.Nodes.ListAsync()).Select(node => node.Name));
        Assert.NotNull(await nomad.Pools.FindOrNullAsync("gpu"));
    }

    [Fact]
    public async Task StartAsync_ReadsTheSeedFile()
    {
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllTextAsync(file, """{"Nodes": [{"Name": "from-a-file"}]}""");
            await using var nomad = await NomadServer.StartAsync(o => o.SeedFile = file);

            await nomad.Nodes.AddAsync();
            await nomad.State.ResetAsync();

            Assert.Equal(["from-a-file"], (await nomad.Nodes.ListAsync()).Select(node => node.Name));
        }
        finally
        {
            File.Delete(file);
        }
    }

    [Theory]
    [InlineData("""{"Nodes": [{"Status": "broken"}]}""")]
    [InlineData(null)]
    public async Task StartAsync_SaysWhatIsWrong_IfTheSeedFileIs(string? text)
    {
        var file = Path.Combine(Path.GetTempPath(), $"{Guid.NewGuid()}.json");
        try
        {
            if (text is not null)
            {
                await File.WriteAllTextAsync(file, text);
            }

            var error = await Assert.ThrowsAsync<SettingsException>(() => NomadServer.StartAsync(o => o.SeedFile = file));

            Assert.Contains(Path.GetFileName(file), error.Message, StringComparison.Ordinal);
        }
        finally
        {
            File.Delete(file);
        }
    }

    [Fact]
    public async Task StartAsync_SaysAllThatIsWrong_IfTheSeedDocumentIs()
    {
        var error = await Assert.ThrowsAsync<NomadControlException>(() =>
            NomadServer.StartAsync(o => o.SeedDocument = """{"Nodes": [{"Status": "broken", "NodePool": "all"}]}"""));

        Assert.Equal(HttpStatusCode.BadRequest, error.StatusCode);
        Assert.True(error.Errors.Count > 1, error.Message);
        Assert.All(error.Errors, message => Assert.Contains(message, error.Message, StringComparison.Ordinal));
    }
}
