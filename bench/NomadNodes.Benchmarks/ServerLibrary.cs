using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using Microsoft.Extensions.Configuration;

namespace NomadNodes.Benchmarks;

/// <summary>
/// The library of a published program, which starts servers in this process as the fixture does. Each has its own load context, so two
/// versions can be loaded at once. Only public members are called.
/// </summary>
internal sealed class ServerLibrary
{
    private readonly object _settings;
    private readonly MethodInfo _start;

    internal ServerLibrary(string folder, params string[] settings)
    {
        var library = new FolderContext(folder).LoadFromAssemblyPath(Path.Combine(folder, "NomadNodes.Server.dll"));

        var bind = library.GetType("NomadNodes.Settings.SettingsBinder")!.GetMethod("Bind", [typeof(IConfiguration)])!;
        _settings = ((ITuple)bind.Invoke(null, [new ConfigurationBuilder().AddCommandLine(settings).Build()])!)[0]!;
        _start = library.GetType("NomadNodes.ServerApp")!
            .GetMethod("StartAsync", [_settings.GetType(), typeof(TimeProvider), typeof(Action<string>)])!;
    }

    internal async Task<(IAsyncDisposable Server, Uri Address)> StartAsync()
    {
        var server = await (dynamic)_start.Invoke(null, [_settings, null, null])!;
        return ((IAsyncDisposable)server, (Uri)server.Address);
    }

    /// <summary>Prefers the assemblies of the folder to those of the benchmark.</summary>
    private sealed class FolderContext(string folder) : AssemblyLoadContext(folder)
    {
        protected override Assembly? Load(AssemblyName assemblyName) =>
            Path.Combine(Name!, $"{assemblyName.Name}.dll") is var path && File.Exists(path) ? LoadFromAssemblyPath(path) : null;
    }
}
