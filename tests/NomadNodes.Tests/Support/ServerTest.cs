namespace NomadNodes.Tests.Support;

/// <summary>A test with a separate server.</summary>
public abstract class ServerTest : IAsyncLifetime
{
    internal TestServer Server { get; } = new();

    public Task InitializeAsync() => Server.InitializeAsync();

    public Task DisposeAsync() => Server.DisposeAsync();
}
