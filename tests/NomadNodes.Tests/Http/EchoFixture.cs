using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Http;

/// <summary>One server for all tests of a class, because they only read.</summary>
public sealed class EchoFixture : IAsyncLifetime
{
    private EchoApp? _app;

    internal EchoApp App => _app!;

    internal RawResponse Exchange(string line, params string[] headers) => RawHttp.Exchange(App.Port, line, headers);

    public async ValueTask InitializeAsync() => _app = await EchoApp.StartAsync();

    public async ValueTask DisposeAsync() => await App.DisposeAsync();
}
