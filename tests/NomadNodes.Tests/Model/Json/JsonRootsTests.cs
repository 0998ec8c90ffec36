using System.Buffers;
using System.Text;
using NomadNodes.Model;

namespace NomadNodes.Tests.Model.Json;

public sealed class JsonRootsTests
{
    [Fact]
    public void LargeText_WhoseIndexGrows_LeavesNoArrayInThePool()
    {
        // An element has 8 bytes in the text and 12 in the index, which therefore outgrows its first array of 32 MB.
        const int Elements = 3 << 20;
        var text = Encoding.UTF8.GetBytes($"[{string.Join(',', Enumerable.Repeat("1234567", Elements))}]");
        while (TakesFromPool(text.Length))
        {
            // Other tests can have left arrays of this size.
        }

        var roots = JsonRoots.Parse(text, allowsSeveral: false, errors: [], "seed");

        Assert.False(TakesFromPool(text.Length));
        Assert.Equal(Elements, Assert.Single(roots!).GetArrayLength());
    }

    private static bool TakesFromPool(int length)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        _ = ArrayPool<byte>.Shared.Rent(length);
        return GC.GetAllocatedBytesForCurrentThread() - before < length;
    }
}
