using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator;

namespace NomadNodes.Tests.Emulator;

public sealed class ControlBodyTests
{
    [Theory]
    [InlineData(0, 0L)]
    [InlineData(0, null)]
    [InlineData(4096, null)]
    [InlineData(100_000, null)]
    [InlineData(100_000, 10L)]
    [InlineData(1_048_576, 1_048_576L)]
    [InlineData(9_000_000, 9_000_000L)]
    public async Task Body_IsReadWhole(int length, long? contentLength)
    {
        var bytes = new byte[length];
        new Random(1).NextBytes(bytes);

        var body = await BindAsync(bytes, contentLength);

        Assert.True(body.Bytes.Span.SequenceEqual(bytes));
    }

    [Fact]
    public async Task WrongContentLength_DoesNotDecideTheAllocation()
    {
        var before = GC.GetAllocatedBytesForCurrentThread();

        // Reading a MemoryStream completes on this thread.
        await BindAsync(new byte[10], contentLength: long.MaxValue);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 2_000_000);
    }

    private static ValueTask<ControlBody> BindAsync(byte[] bytes, long? contentLength) =>
        ControlBody.BindAsync(new DefaultHttpContext { Request = { Body = new MemoryStream(bytes), ContentLength = contentLength } });
}
