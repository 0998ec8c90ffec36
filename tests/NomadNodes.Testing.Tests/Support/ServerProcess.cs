using System.Diagnostics;
using NomadNodes.Tests.Support;

namespace NomadNodes.Testing.Tests.Support;

/// <summary>The executable in a separate process, empty and in memory.</summary>
internal sealed class ServerProcess : IDisposable
{
    private const string Before = " answers at ";

    private readonly ChildProcess _process;

    private ServerProcess(ChildProcess process, Uri address)
    {
        _process = process;
        Address = address;
    }

    public Uri Address { get; }

    public static async Task<ServerProcess> StartAsync(params string[] settings)
    {
        string[] args =
        [
            "exec",
            Path.Combine(AppContext.BaseDirectory, "nomadnodes.dll"),
            "--Http:Port",
            "0",
            "--Data:Directory",
            "",
            "--Seed",
            "empty",
            .. settings,
        ];
        var process = new ChildProcess(new ProcessStartInfo(Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet", args)
        {
            RedirectStandardOutput = true,
        });
        try
        {
            return new ServerProcess(process, await ReadAddressAsync(process.StandardOutput));
        }
        catch
        {
            process.Dispose();
            throw;
        }
    }

    public void Dispose() => _process.Dispose();

    // A warning can come before the banner.
    private static async Task<Uri> ReadAddressAsync(StreamReader output)
    {
        using var timeout = new CancellationTokenSource(Timeouts.TooLong);
        while (await output.ReadLineAsync(timeout.Token) is { } line)
        {
            if (line.Split(Before) is [_, var address])
            {
                return new Uri(address);
            }
        }

        throw new InvalidOperationException("The server has ended without a banner.");
    }
}
