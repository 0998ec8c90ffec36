using Microsoft.Extensions.Time.Testing;
using NomadNodes.Agent;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program;

public sealed class NativeHeapTests
{
    [Fact]
    public void Heap_IsTrimmed_OnlyForAWhileAfterTheCompilerRan()
    {
        var time = new FakeTimeProvider(TestTime.Start);
        var (compiled, trims) = (0, 0);
        using var heap = new NativeHeap(time, () => compiled, () => trims++);

        for (; compiled < 3; compiled++)
        {
            time.Advance(100 * NativeHeap.Interval);

            Assert.Equal(compiled * NativeHeap.TrimsAfterCompiling, trims);
        }
    }
}
