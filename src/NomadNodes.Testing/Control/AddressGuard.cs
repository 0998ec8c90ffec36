using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Refuses the requests of a tested service to the address in NOMAD_ADDR and to Nomad's default address, where a real cluster can be. It
/// marks the execution context, and leaves the environment as it is, because another test of the process can use that cluster on purpose.
/// </summary>
/// <param name="target">The server that the service should use.</param>
internal sealed class AddressGuard(LinkTarget target) : IDisposable
{
    private const string RequestEvent = "System.Net.Http.Request";
    private const string ControlPath = "/_emulator";

    private const string InVariable =
        "That address is in the environment variable NOMAD_ADDR, so it can be a real cluster. Give the service the Address of the test's "
        + "server. WithNomad puts it into the configuration of the host: "
        + "read NOMAD_ADDR from there, pass args to CreateBuilder, and do not call AddEnvironmentVariables() again.";

    private const string DefaultAddress =
        "That is the default port of a Nomad on this computer, so it can be a real cluster. Give the service the Address of the test's "
        + "server.";

    private const string Remedies =
        "If the service has its own key for the address, set that key, as with "
        + "UseSetting(\"Nomad:Address\", nomad.EnvironmentVariables[\"NOMAD_ADDR\"]). "
        + "To use that cluster on purpose, do so in a test that starts no service.";

    private static readonly AsyncLocal<AddressGuard?> Current = new();
    private static readonly Lazy<IDisposable> Subscription =
        new(() => DiagnosticListener.AllListeners.Subscribe(new Observer<DiagnosticListener>(Listen)));

    // A test can use several servers, and can put the address of one into the variable.
    private static readonly ConcurrentDictionary<AddressGuard, LinkTarget> OpenServers = new();

    // A service can have read a value that the variable had earlier.
    private readonly ConcurrentDictionary<Endpoint, bool> _inherited = new();
    private NomadAssertionException? _refusal;

    /// <summary>Gets the first refusal, or null. The service can have caught it.</summary>
    public NomadAssertionException? Refusal => Volatile.Read(ref _refusal);

    /// <summary>
    /// Gets whether the default cluster at that port is one of the test's. That of a shared server is not, if the test has a separate
    /// cluster there. The machines of a cluster have further addresses on loopback.
    /// </summary>
    private bool OwnsDefaultPort =>
        // A service can outlive its server, which is then not among the open ones.
        HasDefaultPort(target) || (target is { IsInProcess: true, Cluster: null } && OpenServers.Values.Any(HasDefaultPort));

    /// <summary>Creates the guard of a server. The other guards know of that server until this one is disposed.</summary>
    public static AddressGuard For(LinkTarget target)
    {
        var guard = new AddressGuard(target);
        OpenServers[guard] = target;
        return guard;
    }

    /// <summary>Guards the current execution context. Returns whether there is an address to refuse.</summary>
    public bool Enter()
    {
        _ = Subscription.Value;
        if (Endpoint.InVariable("NOMAD_ADDR") is { } inherited && !IsHarmless(inherited))
        {
            _inherited.TryAdd(inherited, true);
        }

        // This replaces the guard of an earlier service, which can refuse the server of this one.
        Current.Value = this;
        return !_inherited.IsEmpty || !OwnsDefaultPort;
    }

    /// <summary>Guards the endpoints of a host that is already built. A web server gives its requests a new execution context.</summary>
    public void EnterInRequestsOf(IServiceProvider services) => EnterInRequestsOf(services.GetService<DiagnosticListener>());

    public void Dispose() => OpenServers.TryRemove(this, out _);

    // No real Nomad has these paths. The fixture needs them if the variable names a shared server.
    private static bool IsControlCall(Uri address) =>
        address.AbsolutePath == ControlPath || address.AbsolutePath.StartsWith($"{ControlPath}/", StringComparison.Ordinal);

    // This also finds the web applications that a guarded service starts itself, whose hosts the fixture never sees.
    private static void Listen(DiagnosticListener source)
    {
        if (source.Name == "HttpHandlerDiagnosticListener")
        {
            source.Subscribe(new Observer<KeyValuePair<string, object?>>(Check), name => name == RequestEvent && Current.Value is not null);
        }
        else if (source.Name == "Microsoft.AspNetCore")
        {
            Current.Value?.EnterInRequestsOf(source);
        }
    }

    // The event comes before a request of HttpClient is sent, and an exception fails that request.
    private static void Check(KeyValuePair<string, object?> raised)
    {
        if (raised.Key == RequestEvent && Current.Value is { } guard && raised.Read("Request") is HttpRequestMessage request)
        {
            guard.Check(request);
        }
    }

    private void EnterInRequestsOf(DiagnosticListener? application) => IncomingRequests.Enter(application, () => Enter());

    private static bool HasDefaultPort(LinkTarget server) => server.Cluster is null && Endpoint.Of(server.Address).IsLocalAgent;

    private bool IsHarmless(Endpoint endpoint) =>
        endpoint == Endpoint.Of(target.Address)
        || endpoint == Endpoint.Of(target.PublicAddress)
        || endpoint == Endpoint.InVariable("NOMAD_EMULATOR_ADDR")
        || OpenServers.Any(server => server.Value.IsInProcess && Endpoint.Of(server.Value.Address) == endpoint);

    private string? FindReasonToRefuse(HttpRequestMessage request, Endpoint endpoint)
    {
        if (_inherited.ContainsKey(endpoint))
        {
            return InVariable;
        }

        return endpoint.IsLocalAgent && !OwnsDefaultPort && !target.IsNamedBy(request) ? DefaultAddress : null;
    }

    private void Check(HttpRequestMessage request)
    {
        if (request.RequestUri is not { IsAbsoluteUri: true } address || IsControlCall(address))
        {
            return;
        }

        if (FindReasonToRefuse(request, Endpoint.Of(address)) is { } reason)
        {
            var refusal = new NomadAssertionException(
                $"{request.Method} {address.Scheme}://{address.Authority}{address.AbsolutePath} was refused. {reason} {Remedies}");
            Interlocked.CompareExchange(ref _refusal, refusal, null);
            throw refusal;
        }
    }
}
