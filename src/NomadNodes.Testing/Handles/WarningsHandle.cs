using NomadNodes.Testing.Control;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Handles;

/// <summary>
/// Reads the mistakes of clients that a real Nomad accepts silently, such as a busy loop or a deadline in seconds. They cover the same time
/// as <see cref="NomadServer.History"/>. The calls of the handles do not count.
/// </summary>
public sealed class WarningsHandle
{
    private const string Path = "/_emulator/warnings";

    private readonly ServerLink _link;

    internal WarningsHandle(ServerLink link) => _link = link;

    /// <summary>Gets the warnings, oldest first.</summary>
    public async Task<IReadOnlyList<NomadWarning>> ListAsync(CancellationToken cancellationToken = default) =>
        (await _link.GetAsync<WarningsResponse>(Path, cancellationToken)).Warnings;

    /// <summary>Gets the hints, oldest first. They are likely mistakes, which a few services make on purpose.</summary>
    public async Task<IReadOnlyList<NomadWarning>> ListHintsAsync(CancellationToken cancellationToken = default) =>
        (await _link.GetAsync<WarningsResponse>(Path, cancellationToken)).Hints;

    /// <summary>Checks that there are no warnings and no hints.</summary>
    /// <param name="allow">The <see cref="WarningKinds"/> and <see cref="HintKinds"/> that the test intends.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadAssertionException">There are other warnings or hints. The message has their texts.</exception>
    /// <exception cref="NomadControlException">An allowed kind does not exist.</exception>
    public Task ShouldBeEmptyAsync(IEnumerable<string>? allow = null, CancellationToken cancellationToken = default) =>
        ShouldBeEmptyAsync(hints: true, allow, cancellationToken);

    /// <summary>Checks that there are no warnings, and no hints if they count.</summary>
    /// <param name="hints">Whether hints fail the check, too. Pass false to check only the warnings.</param>
    /// <param name="allow">The <see cref="WarningKinds"/> and <see cref="HintKinds"/> that the test intends.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadAssertionException">There are other warnings or hints. The message has their texts.</exception>
    /// <exception cref="NomadControlException">An allowed kind does not exist.</exception>
    public async Task ShouldBeEmptyAsync(bool hints, IEnumerable<string>? allow = null, CancellationToken cancellationToken = default)
    {
        _link.Sweep?.Warnings.Skip(_link);
        await _link.CheckAsync(
            $"{Path}/check?allow={Uri.EscapeDataString(string.Join(',', allow ?? []))}&hints={hints}", cancellationToken);
    }

    private sealed record WarningsResponse(IReadOnlyList<NomadWarning> Warnings, IReadOnlyList<NomadWarning> Hints);
}
