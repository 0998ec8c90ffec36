using NomadNodes.Cli.Export;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program.Export;

public sealed class ExportRetryTests : ServerTest
{
    [Theory]
    [InlineData(""" "Status": 429, "Count": 2 """, 0, 250, 500)]
    [InlineData(""" "Status": 503, "Count": 1, "Headers": {"Retry-After": "7"} """, 0, 7000)]
    [InlineData(""" "Status": 502, "Count": 1, "Headers": {"Retry-After": "86400"} """, 0, 60_000)]
    [InlineData(""" "Status": 500 """, 1, 250, 500, 1000, 2000)]
    [InlineData(""" "Status": 400 """, 1)]
    public async Task Request_IsRepeatedAfterPauses_IfTheServerIsBusy(string fault, int expectedCode, params int[] milliseconds)
    {
        await Server.SendOkAsync("PUT", "/_emulator/faults", $$"""{"Path": "/v1/nodes", {{fault}}}""");
        var time = new InstantTimers();

        var code = await ExportCommand.RunAsync(["--from", $"{Server.App.Address}"], _ => null, time, TextWriter.Null, TextWriter.Null);

        Assert.Equal(expectedCode, code);
        Assert.Equal(milliseconds, time.DueTimes.Select(pause => (int)pause.TotalMilliseconds));
    }
}
