using System.Text.Json;
using NomadNodes.Cli.Export;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program.Export;

/// <summary>The steps of a test that copies a server with a manual clock.</summary>
internal static class Copies
{
    /// <summary>Exports at the time of the server's clock.</summary>
    public static async Task<(string Seed, string Summary)> ExportAsync(TestServer server, params string[] args) =>
        await ExportAsync(server, (await server.SendOkAsync("GET", "/_emulator/clock")).GetProperty("Now").GetDateTimeOffset(), args);

    public static async Task<(string Seed, string Summary)> ExportAsync(TestServer server, DateTimeOffset now, params string[] args)
    {
        using var output = new StringWriter();
        using var errors = new StringWriter();
        var time = new ManualTimeProvider { Start = now };
        var code = await ExportCommand.RunAsync(["--from", server.Address.ToString(), .. args], _ => null, time, output, errors);
        Assert.True(code == 0, errors.ToString());
        return (output.ToString(), errors.ToString());
    }

    /// <summary>Loads a seed that must cause no warning.</summary>
    public static async Task LoadAsync(TestServer server, string seed)
    {
        var response = await server.SendOkAsync("PUT", "/_emulator/state", seed);
        Assert.False(response.TryGetProperty("Warnings", out _), response.GetRawText());
    }

    /// <summary>Gets a line for each group that has running or queued work.</summary>
    public static async Task<List<string>> CountsAsync(TestServer server) =>
    [
        .. from job in (await server.SendOkAsync("GET", "/v1/jobs")).EnumerateArray()
           from one in job.GetProperty("JobSummary").GetProperty("Summary").EnumerateObject()
           let running = one.Value.GetProperty("Running").GetInt32()
           let queued = one.Value.GetProperty("Queued").GetInt32()
           where running + queued > 0
           select $"'{job.GetProperty("ID")}' {one.Name}: {running} running, {queued} queued",
    ];

    public static Task ReportAsync(TestServer server, string node, string job, string status) => server.SendOkAsync(
        "PUT", $"/_emulator/node/{node}/client", JsonSerializer.Serialize(new { Step = "set", Job = job, ClientStatus = status }));

    public static Task DrainAsync(TestServer server, string node, TimeSpan deadline, bool ignoresSystem = false) => server.SendOkAsync(
        "PUT",
        $"/v1/node/{node}/drain",
        JsonSerializer.Serialize(new { DrainSpec = new { Deadline = (long)deadline.TotalNanoseconds, IgnoreSystemJobs = ignoresSystem } }));
}
