namespace NomadNodes.Testing.Tests.Past;

/// <summary>Calls a method, and asserts its effect.</summary>
/// <param name="round">1 for the first call, and 2 for its repeat.</param>
internal delegate Task CallAndAssert(PastCluster past, int round);

/// <summary>One use of a method of a handle.</summary>
/// <param name="Method">The handle, the method and the names of its required parameters.</param>
/// <param name="Related">The labels in a <see cref="ClusterPicture"/> that the call may change. A final * stands for any text.</param>
internal sealed record HandleCall(string Method, string[] Related, CallAndAssert RunAsync)
{
    /// <summary>Gets what distinguishes the call from others of the same method.</summary>
    public string Variant { get; init; } = "";

    public string Name => $"{Method} {Variant}".TrimEnd();

    public bool MayChange(string label) =>
        Related.Any(one => one.EndsWith('*') ? label.StartsWith(one[..^1], StringComparison.Ordinal) : label == one);
}
