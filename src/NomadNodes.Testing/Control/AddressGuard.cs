using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Refuses the requests of a tested service to the address in NOMAD_ADDR, which can be that of a real cluster. It marks the execution
/// context, and leaves the environment as it is, because another test of the process can use that cluster on purpose.
/// </summary>
/// <param name="target">The server that the service should use.</param>
internal sealed class AddressGuard(LinkTarget target) : IDisposable
{
    private const string RequestEvent = "System.Net.Http.Request";
    private const string ControlPath = "/_emulator";

    private static readonly AsyncLocal<AddressGuard?> Current = new();
    private static readonly Lazy<IDisposable> Subscription = new(() => DiagnosticListener.AllListeners.Subscribe(new Observer()));

    // A test can put the address of one of its servers into the variable.
    private static readonly ConcurrentDictionary<AddressGuard, Endpoint> ServersInProcess = new();

    // A service can have read a value that the variable had earlier.
    private readonly ConcurrentDictionary<Endpoint, bool> _refused = new();
    private NomadAssertionException? _refusal;

    /// <summary>Gets the first refusal, or null. The service can have caught it.</summary>
    public NomadAssertionException? Refusal => Volatile.Read(ref _refusal);

    /// <summary>Creates the guard of a server. No guard refuses a server of this process until its own guard is disposed.</summary>
    public static AddressGuard For(LinkTarget target)
    {
        var guard = new AddressGuard(target);
        if (target.IsInProcess)
        {
            ServersInProcess[guard] = Endpoint.Of(target.Address);
        }

        return guard;
    }

    /// <summary>Guards the current execution context. Returns whether there is an address to refuse.</summary>
    public bool Enter()
    {
        if (Endpoint.InVariable("NOMAD_ADDR") is { } inherited && !IsHarmless(inherited))
        {
            _ = Subscription.Value;
            _refused.TryAdd(inherited, true);
        }

        // Also without such an address, this replaces the guard of an earlier service, which can refuse the server of this one.
        Current.Value = _refused.IsEmpty ? null : this;
        return !_refused.IsEmpty;
    }

    /// <summary>Guards the endpoints of a host that is already built. A web server gives its requests a new execution context.</summary>
    public void EnterInRequestsOf(IServiceProvider services)
    {
        if (!_refused.IsEmpty)
        {
            // The subscription ends with the host.
            services.GetService<DiagnosticListener>()?.Subscribe(new EndpointObserver(this), EndpointObserver.Observes);
        }
    }

    public void Dispose() => ServersInProcess.TryRemove(this, out _);

    private bool IsHarmless(Endpoint endpoint) =>
        endpoint == Endpoint.Of(target.Address)
        || endpoint == Endpoint.Of(target.PublicAddress)
        || endpoint == Endpoint.InVariable("NOMAD_EMULATOR_ADDR")
        || ServersInProcess.Any(server => server.Value == endpoint);

    private void Check(HttpRequestMessage request)
    {
        if (request.RequestUri is not { IsAbsoluteUri: true } address || !_refused.ContainsKey(Endpoint.Of(address)))
        {
            return;
        }

        // No real Nomad has these paths. The fixture needs them if the variable names a shared server.
        if (address.AbsolutePath == ControlPath || address.AbsolutePath.StartsWith($"{ControlPath}/", StringComparison.Ordinal))
        {
            return;
        }

        var refusal = new NomadAssertionException(
            $"{request.Method} {address.Scheme}://{address.Authority}{address.AbsolutePath} was refused. That address is in the "
            + "environment variable NOMAD_ADDR, so it can be a real cluster. Give the service the Address of the test's server. "
            + "WithNomad puts it into the configuration of the host: "
            + "read NOMAD_ADDR from there, pass args to CreateBuilder, and do not call AddEnvironmentVariables() again. "
            + "To use that cluster on purpose, do so in a test that starts no service.");
        Interlocked.CompareExchange(ref _refusal, refusal, null);
        throw refusal;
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
