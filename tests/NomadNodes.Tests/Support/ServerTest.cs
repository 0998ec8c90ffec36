namespace NomadNodes.Tests.Support;

/// <summary>A test with a separate server.</summary>
public abstract class ServerTest : IAsyncLifetime
{
    internal TestServer Server { get; } = new();

    public ValueTask InitializeAsync() => Server.InitializeAsync();

    public ValueTask DisposeAsync() => Server.DisposeAsync();
}
