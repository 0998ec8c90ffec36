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
    private static readonly Lazy<IDisposable> Subscription = new(() => DiagnosticListener.AllListeners.Subscribe(new Observer()));

    // A test can use several servers, and can put the address of one into the variable.
    private static readonly ConcurrentDictionary<AddressGuard, LinkTarget> OpenServers = new();

    // A service can have read a value that the variable had earlier.
    private readonly ConcurrentDictionary<Endpoint, bool> _inherited = new();
    private NomadAssertionException? _refusal;

    /// <summary>Gets the first refusal, or null. The service can have caught it.</summary>
    public NomadAssertionException? Refusal => Volatile.Read(ref _refusal);

    // The machines of a server with this port have further addresses on loopback.
    private static bool IsDefaultPortOfATest =>
        Endpoint.InVariable("NOMAD_EMULATOR_ADDR") is { IsLocalAgent: true }
        || OpenServers.Any(server => Endpoint.Of(server.Value.Address).IsLocalAgent);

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
        return !_inherited.IsEmpty || !IsDefaultPortOfATest;
    }

    /// <summary>Guards the endpoints of a host that is already built. A web server gives its requests a new execution context.</summary>
    public void EnterInRequestsOf(IServiceProvider services)
    {
        // The subscription ends with the host.
        services.GetService<DiagnosticListener>()?.Subscribe(new EndpointObserver(this), EndpointObserver.Observes);
    }

    public void Dispose() => OpenServers.TryRemove(this, out _);

    // No real Nomad has these paths. The fixture needs them if the variable names a shared server.
    private static bool IsControlCall(Uri address) =>
        address.AbsolutePath == ControlPath || address.AbsolutePath.StartsWith($"{ControlPath}/", StringComparison.Ordinal);

    private bool IsHarmless(Endpoint endpoint) =>
        endpoint == Endpoint.Of(target.Address)
        || endpoint == Endpoint.Of(target.PublicAddress)
        || endpoint == Endpoint.InVariable("NOMAD_EMULATOR_ADDR")
        || OpenServers.Any(server => server.Value.IsInProcess && Endpoint.Of(server.Value.Address) == endpoint);

    private string? FindReasonToRefuse(Endpoint endpoint)
    {
        if (_inherited.ContainsKey(endpoint))
        {
            return InVariable;
        }

        if (!endpoint.IsLocalAgent)
        {
            return null;
        }

        // A service can outlive its server, which is then not among the open ones.
        var isOfATest = Endpoint.Of(target.Address).IsLocalAgent || IsDefaultPortOfATest;
        return isOfATest ? null : DefaultAddress;
    }

    private void Check(HttpRequestMessage request)
    {
        if (request.RequestUri is not { IsAbsoluteUri: true } address || IsControlCall(address))
        {
            return;
        }

        if (FindReasonToRefuse(Endpoint.Of(address)) is { } reason)
        {
            var refusal = new NomadAssertionException(
                $"{request.Method} {address.Scheme}://{address.Authority}{address.AbsolutePath} was refused. {reason} {Remedies}");
            Interlocked.CompareExchange(ref _refusal, refusal, null);
            throw refusal;
        }
    }

    /// <summary>Receives each request of a host before its first middleware, in the execution context of that request.</summary>
    private sealed class EndpointObserver(AddressGuard guard) : IObserver<KeyValuePair<string, object?>>
    {
        private const string Activity = "Microsoft.AspNetCore.Hosting.HttpRequestIn";
        private const string Start = $"{Activity}.Start";

        public static bool Observes(string name) => name is Activity or Start;

        public void OnNext(KeyValuePair<string, object?> value)
        {
            if (value.Key == Start)
            {
                guard.Enter();
            }
        }

        public void OnCompleted()
        {
        }

        public void OnError(Exception error)
        {
        }
    }

    /// <summary>
    /// Receives each request of <see cref="HttpClient"/> before it is sent. An exception fails the request. It also finds the web
    /// applications that a guarded service starts itself, whose hosts the fixture never sees.
    /// </summary>
    private sealed class Observer : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
    {
        public void OnNext(DiagnosticListener value)
        {
            if (value.Name == "HttpHandlerDiagnosticListener")
            {
                value.Subscribe(this, name => name == RequestEvent && Current.Value is not null);
            }
            else if (value.Name == "Microsoft.AspNetCore" && Current.Value is { } guard)
            {
                value.Subscribe(new EndpointObserver(guard), EndpointObserver.Observes);
            }
        }

        public void OnNext(KeyValuePair<string, object?> value)
        {
            // The types of payloads are not public, so their documented properties are read by name.
            if (value is { Key: RequestEvent, Value: { } payload } && Current.Value is { } guard
                && payload.GetType().GetProperty("Request")?.GetValue(payload) is HttpRequestMessage request)
            {
                guard.Check(request);
            }
        }

        public void OnCompleted()
        {
        }

        public void OnError(Exception error)
        {
        }
    }
}
