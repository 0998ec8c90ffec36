using NomadNodes.Benchmarks.Filters;
using NomadNodes.Benchmarks.Servers;
using NomadNodes.Benchmarks.Storage;
using NomadNodes.Benchmarks.Table;

switch (args)
{
    case ["storage"]:
        StorageTimes.Run();
        return 0;
    case ["servers"]:
        await ServerStarts.RunAsync();
        return 0;
    case ["filters"]:
        FilterComparison.Run();
        return 0;
    case [BareServer.Command or BareServer.TunedCommand, var port, .. var paths]:
        var isTuned = args[0] is BareServer.TunedCommand;
        await BareServer.RunAsync(int.Parse(port, System.Globalization.CultureInfo.InvariantCulture), isTuned, paths);
        return 0;
    case ["table", .. var options] when TableOptions.Parse(options) is { } table:
        await SpeedTable.RunAsync(table);
        return 0;
    default:
        Console.Error.WriteLine("usage: dotnet run -c Release --project bench/NomadNodes.Benchmarks -- WHAT");
        Console.Error.WriteLine($"  {TableOptions.Usage}");
        Console.Error.WriteLine("  storage");
        Console.Error.WriteLine("  filters");
        Console.Error.WriteLine("  servers");
        return 2;
}
