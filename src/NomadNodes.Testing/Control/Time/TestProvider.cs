namespace NomadNodes.Testing.Control;

/// <summary>Advances the provider that a test shares with the cluster.</summary>
internal static class SharedTime
{
    /// <summary>
    /// Gets the provider's public method <c>Advance(TimeSpan)</c>, or null if it has none. It is found by its name, because a reference to
    /// the package of FakeTimeProvider could collide with the version of the test.
    /// </summary>
    public static Action<TimeSpan>? AdvanceOf(TimeProvider? provider) =>
        provider?.GetType().GetMethod("Advance", [typeof(TimeSpan)]) is { IsStatic: false } method && method.ReturnType == typeof(void)
            ? method.CreateDelegate<Action<TimeSpan>>(provider)
            : null;
}
