using System.Text.Json;
using Microsoft.Extensions.Time.Testing;
using NomadNodes.Cli;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program;

public sealed class IdleMemoryTests : IDisposable
{
    private const long Megabyte = 1024 * 1024;

    private readonly FakeTimeProvider _time = new(TestTime.Start);
    private readonly IdleMemory _memory;
    private long _allocated;
    private long _resident = 800 * Megabyte;
    private int _collections;

    public IdleMemoryTests() => _memory = new IdleMemory(_time, () => (_allocated, _resident), () => _collections++);

    [Fact]
    public void Memory_IsGivenBack_OnceTheServerIsIdle()
    {
        Assert.Equal([0, 0, 1], Allocate(500, 500, 0));
    }

    [Fact]
    public void Collections_BecomeRarer_AndEnd()
    {
        Allocate(500);

        Assert.Equal([1, 2, 2, 3, 3, 3, 3, 4], Allocate(0, 0, 0, 0, 0, 0, 0, 0));
        Assert.Equal(8, Allocate(new long[1_000])[^1]);
        Assert.Equal([8, 9], Allocate(500, 0));
    }

    [Fact]
    public void SmallServer_IsLeftAlone()
    {
        _resident = 85 * Megabyte;

        Assert.Equal([0, 0, 0], Allocate(500, 0, 0));
    }

    /// <summary>The web SDK's default is not faster here.</summary>
    [Fact]
    public void Program_UsesTheCollectorThatWasMeasured()
    {
        using var configuration =
            JsonDocument.Parse(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "nomadnodes.runtimeconfig.json")));

        Assert.False(
            configuration.RootElement
                .GetProperty("runtimeOptions")
                .GetProperty("configProperties")
                .GetProperty("System.GC.Server")
                .GetBoolean());
    }

    public void Dispose() => _memory.Dispose();

    /// <summary>Lets the server allocate as many megabytes in each interval, and returns the number of collections after each.</summary>
    private List<int> Allocate(params long[] megabytes) => [.. megabytes.Select(one =>
    {
        _allocated += one * Megabyte;
        _time.Advance(IdleMemory.Interval);
        return _collections;
    })];
}
