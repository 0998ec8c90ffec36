namespace NomadNodes.Agent;

/// <summary>The result of a search.</summary>
/// <param name="Index">The highest index of the searched tables.</param>
/// <param name="Found">The objects by context. Contexts that were not searched are missing.</param>
internal sealed record SearchResult(ulong Index, IReadOnlyList<SearchMatches> Found);

/// <summary>The result for one context.</summary>
/// <param name="Context">The name of the context.</param>
/// <param name="Items">The objects, or null if there are none.</param>
/// <param name="IsTruncated">Whether there can be more objects.</param>
/// <param name="IsShown">Whether the response contains an entry for the context even if there are no objects.</param>
/// <param name="IsPart">
/// Nomad: parts of jobs are not a separate context, and they are among the truncations only if there are more.
/// </param>
internal sealed record SearchMatches(
    string Context, IReadOnlyList<SearchItem>? Items, bool IsTruncated, bool IsShown = true, bool IsPart = false);

/// <summary>An object that a search can find.</summary>
/// <param name="Id">The text that a search by prefix compares and returns.</param>
/// <param name="Name">The text that a fuzzy search compares and returns.</param>
/// <param name="Scope">The location of the object, or null if the name is sufficient.</param>
internal readonly record struct SearchItem(string Id, string Name, string[]? Scope);

/// <summary>A part of an object.</summary>
/// <param name="Kind">The context in which the response lists the part.</param>
internal readonly record struct SearchPart(string Kind, SearchItem Item);
