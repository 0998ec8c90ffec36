namespace NomadNodes.Testing.Control;

/// <summary>Advances a provider of the test that the cluster follows, such as FakeTimeProvider.</summary>
internal sealed class TestProvider(Action<TimeSpan> advance)
{
    // The timers of this provider are not visible. Short steps hit near ones closely, and growing steps reach far ones soon.
    private static readonly TimeSpan FirstStride = TimeSpan.FromSeconds(1);

    private TimeSpan _stride;
    private long _requests = -1;

    /// <summary>
    /// Returns null if the provider has no public method <c>Advance(TimeSpan)</c>. The method is found by its name, because a reference to
    /// the package of FakeTimeProvider could collide with the version of the test.
    /// </summary>
    public static TestProvider? Of(TimeProvider? provider) =>
        provider?.GetType().GetMethod("Advance", [typeof(TimeSpan)]) is { IsStatic: false } method && method.ReturnType == typeof(void)
            ? new TestProvider(method.CreateDelegate<Action<TimeSpan>>(provider))
            : null;

    /// <summary>Gets the longest advance while a service may sleep on the provider. It doubles until the service sends a request.</summary>
    public TimeSpan NextStride(ServiceStep step, TimeSpan limit)
    {
        if (step.Requests != _requests)
        {
            _requests = step.Requests;
            _stride = FirstStride;
        }
        else if (_stride < limit)
        {
            _stride *= 2;
        }

        return _stride < limit ? _stride : limit;
    }

    public ServiceStep Advance(ServiceStep step, TimeSpan by)
    {
        advance(by);
        return step with { Now = step.Now + by };
    }
}
