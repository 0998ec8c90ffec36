using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Binding;

/// <summary>The full ID of a node in the path.</summary>
internal sealed record NodeId(UuidKey Key, IResult? Rejection) : IBoundArgument
{
    public static ValueTask<NodeId> BindAsync(HttpContext context)
    {
        var text = (string)context.Request.RouteValues["id"]!;
        return new(UuidKey.TryParse(text, out var parsed, out _) && parsed is { } key
            ? new NodeId(key, null)
            : new NodeId(
                default,
                new ControlError([$"'{text}' is not a full node ID. Use all 36 characters, as in f7476465-4d6e-c0de-26d0-e383c49be941."])));
    }
}

/// <summary>The name of a snapshot in the path.</summary>
internal sealed partial record SnapshotPath(string Name) : IBoundArgument
{
    public IResult? Rejection => Pattern().IsMatch(Name)
        ? null
        : new ControlError([$"'{Name}' is not a valid snapshot name. Use up to 128 letters, digits, dots, hyphens and underscores."]);

    public static ValueTask<SnapshotPath> BindAsync(HttpContext context) =>
        new(new SnapshotPath((string)context.Request.RouteValues["name"]!));

    [GeneratedRegex(@"\A[A-Za-z0-9._-]{1,128}\z")]
    private static partial Regex Pattern();
}

/// <summary>The name of a cluster in the path. It must be valid as the first part of a host name.</summary>
internal sealed partial class HostLabel(string text) : IBoundArgument
{
    public string Value => text.ToLowerInvariant();

    public IResult? Rejection => Pattern().IsMatch(text)
        ? null
        : new ControlError(
            [
                $"'{text}' is not a valid cluster name. Use up to 63 letters, digits and hyphens, as in a host name, "
                    + "with no hyphen at the start or end.",
            ]);

    public static ValueTask<HostLabel> BindAsync(HttpContext context) => new(new HostLabel((string)context.Request.RouteValues["name"]!));

    [GeneratedRegex(@"\A[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?\z")]
    private static partial Regex Pattern();
}
