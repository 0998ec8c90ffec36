using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using NomadNodes.Testing.Control;

namespace NomadNodes.Testing.Tests.Calls;

/// <summary>A server on loopback that a service calls, and a client for it.</summary>
internal sealed class MockCloud : IAsyncDisposable
{
    private readonly TaskCompletionSource _called = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly X509Certificate2? _certificate;
    private readonly WebApplication _app;

    private MockCloud(RequestDelegate respond, bool hasTls)
    {
        _certificate = hasTls ? CreateCertificate() : null;
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
            kestrel.Listen(System.Net.IPAddress.Loopback, 0, port => _ = _certificate is null ? port : port.UseHttps(_certificate)));
        _app = builder.Build();
        _app.Run(context =>
        {
            _called.TrySetResult();
            return respond(context);
        });
        var handler = new SocketsHttpHandler();
        handler.SslOptions.RemoteCertificateValidationCallback = (_, sent, _, _) => _certificate?.Equals(sent) is true;
        Client = new HttpClient(handler);
    }

    public HttpClient Client { get; }

    public Uri Address => new(_app.Urls.Single());

    /// <summary>Gets the name of this server in the fixture's messages.</summary>
    public string Name => $"localhost:{Address.Port}";

    /// <summary>Gets a task that completes when the first request arrives.</summary>
    public Task Called => _called.Task;

    public static async Task<MockCloud> StartAsync(RequestDelegate respond, bool hasTls = false)
    {
        ServiceThreads.Unmark();
        var cloud = new MockCloud(respond, hasTls);
        await cloud._app.StartAsync();
        return cloud;
    }

    /// <summary>Responds to no request.</summary>
    public static Task HangAsync(HttpContext context) => Task.Delay(Timeout.Infinite, context.RequestAborted);

    public Task CallAsync(CancellationToken stop = default) => Client.GetStringAsync(Address, stop);

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        await _app.DisposeAsync();
        _certificate?.Dispose();
    }

    // Windows cannot serve with a key that has never been imported.
    private static X509Certificate2 CreateCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var now = DateTimeOffset.UtcNow;
        using var created = new CertificateRequest("CN=cloud", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        return X509CertificateLoader.LoadPkcs12(created.Export(X509ContentType.Pfx), password: null);
    }
}
