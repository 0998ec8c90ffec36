using Microsoft.AspNetCore.Mvc.Testing;
using NomadNodes.Testing;

/// <summary>Starts a service as its tests would, with a Nomad server in the same process.</summary>
internal static class ServiceTest
{
    private static async Task Main(string[] args)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Log = _ => { });
        await nomad.Nodes.AddAsync(n => n.Named("rack-1"));
        using var http = nomad.CreateClient();
        await http.GetStringAsync("/openapi/v1.json");
        await http.GetStringAsync("/swagger/index.html");
        await ExpectRefusalAsync(nomad);

        await using var service = new WebApplicationFactory<Program>();
        using var client = service.CreateClient();
        var answer = await client.GetStringAsync("/works");
        var data = await StartWithDataDirectoryAsync();
        if (data != args[1]) throw new InvalidOperationException($"{args[0]}: with a data directory the server says: {data}");
        Console.WriteLine(
            $"{args[0]}: the service starts and answers '{answer}'; "
                + $"with a data directory the server {(data.Length == 0 ? "starts" : "names the missing package")}.");
    }

    /// <summary>Validation needs FluentValidation in whatever version the service brings.</summary>
    private static async Task ExpectRefusalAsync(NomadServer nomad)
    {
        try
        {
            await nomad.Nodes.AddAsync(n => n.InPool("no pool"));
        }
        catch (NomadControlException)
        {
            return;
        }

        throw new InvalidOperationException("A node pool's name with a space is accepted.");
    }

    /// <returns>The package that the message names; empty when the server starts.</returns>
    private static async Task<string> StartWithDataDirectoryAsync()
    {
        var directory = Directory.CreateTempSubdirectory();
        try
        {
            // The first server migrates and saves, and the second one loads and saves.
            for (var count = 1; count <= 2; count++)
            {
                await using var nomad =
                    await NomadServer.StartAsync(o => o.Adjust = s => s with { Data = s.Data with { Directory = directory.FullName } });
                await nomad.Nodes.AddAsync(n => n.Named($"stored-{count}"));
                using var http = nomad.CreateClient();
                var nodes = await http.GetStringAsync("/v1/nodes");
                if (!nodes.Contains("stored-1", StringComparison.Ordinal)) throw new InvalidOperationException($"The nodes are {nodes}.");
            }

            return "";
        }
        catch (NomadNodes.Storage.StorageException e)
        {
            const string Start = "Add the package ";
            var message = e.Message[(e.Message.IndexOf(Start, StringComparison.Ordinal) + Start.Length)..];
            return message[..message.IndexOf(" to the project", StringComparison.Ordinal)];
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }
}
