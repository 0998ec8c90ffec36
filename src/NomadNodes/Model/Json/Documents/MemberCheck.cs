using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace NomadNodes.Model;

/// <summary>
/// Compares a document with its record type. Null in a list or map is an error, because the serializer would accept it, but the record
/// could not be written again. Unknown and duplicate members, which the serializer ignores, cause warnings, and so do tiny durations.
/// </summary>
internal static class MemberCheck
{
    // The metadata of types, which does not depend on a server.
    private static readonly ConcurrentDictionary<JsonTypeInfo, TypeMembers> Members = new();

    public static void Find(JsonElement element, JsonTypeInfo type, string place, DocumentErrors errors)
    {
        switch (type.Kind)
        {
            case JsonTypeInfoKind.Object when element.ValueKind == JsonValueKind.Object:
                FindInMembers(element, MembersOf(type), place, errors);
                break;
            case JsonTypeInfoKind.Enumerable when element.ValueKind == JsonValueKind.Array:
                FindInList(element, ElementOf(type), place, errors);
                break;
            case JsonTypeInfoKind.Dictionary when element.ValueKind == JsonValueKind.Object:
                FindDuplicates(element, type.Type, place, errors);
                FindInMap(element, ElementOf(type), place, errors);
                break;
            case JsonTypeInfoKind.None
                when element.ValueKind == JsonValueKind.Object && type.Type == typeof(IReadOnlyDictionary<string, string>):
                FindDuplicates(element, type.Type, place, errors);
                break;
        }
    }

    /// <summary>Finds only unknown and duplicate members, because other code validates the values.</summary>
    public static void FindWarnings(JsonElement element, JsonTypeInfo type, string place, DocumentErrors errors)
    {
        var found = new DocumentErrors();
        Find(element, type, place, found);
        errors.AddWarningsOf(found);
    }

    /// <summary>Removes the members that <see cref="Find"/> would report as unknown.</summary>
    /// <param name="removed">Receives the name of each member as <c>Record.Member</c>, and its value.</param>
    public static void RemoveUnknown(JsonNode? node, JsonTypeInfo type, Action<string, JsonNode?> removed)
    {
        if (type.Kind is JsonTypeInfoKind.Object && node is JsonObject record)
        {
            var members = MembersOf(type);
            foreach (var (name, value) in record.ToList())
            {
                if (!members.Known.TryGetValue(name, out var known) && !type.IsReadElsewhere(name))
                {
                    record.Remove(name);
                    removed($"{type.Type.Name}.{name}", value);
                }
                else if (known.Type is { } memberType)
                {
                    RemoveUnknown(value, memberType, removed);
                }
            }
        }
        else if (type.Kind is JsonTypeInfoKind.Enumerable or JsonTypeInfoKind.Dictionary)
        {
            foreach (var element in (node as JsonObject)?.Select(entry => entry.Value) ?? node as JsonArray ?? [])
            {
                RemoveUnknown(element, ElementOf(type), removed);
            }
        }
    }

    /// <summary>Gets whether documents of a record can have a member.</summary>
    public static bool HasMember(this JsonTypeInfo type, string name) =>
        MembersOf(type).Known.ContainsKey(name) || type.IsReadElsewhere(name);

    /// <summary>Warns of a duration below a millisecond. Its author has probably meant another unit.</summary>
    public static void WarnOfShortDuration(long nanoseconds, string name, string place, DocumentErrors errors)
    {
        if (nanoseconds is > 0 and < 1_000_000)
        {
            errors.Warn(
                $"{name} is short",
                () => $"{Below(place, name)}: is only {GoDuration.Format(nanoseconds)}, because a number counts nanoseconds. "
                    + $"For seconds, use \"{nanoseconds}s\".");
        }
    }

    private static void FindInMembers(JsonElement element, TypeMembers members, string place, DocumentErrors errors)
    {
        Span<bool> seen = stackalloc bool[members.Known.Count];
        foreach (var member in element.EnumerateObject())
        {
            var name = CheckedJson.NameOf(member);
            if (!members.Known.TryGetValue(name, out var known))
            {
                // Editors use names such as $schema.
                if (!name.StartsWith('$') && !members.ReadElsewhere.Contains(name, StringComparer.OrdinalIgnoreCase))
                {
                    WarnOfUnknown(name, members, place, errors);
                }

                continue;
            }

            if (seen[known.At])
            {
                WarnOfDuplicate(name, members.Type, place, errors);
            }

            seen[known.At] = true;
            if (member.Value.ValueKind is JsonValueKind.Number
                && members.Durations.Contains(name)
                && member.Value.TryGetInt64(out var sent))
            {
                WarnOfShortDuration(sent, name, place, errors);
            }

            // Only objects and arrays can contain null.
            if (known.Type is { } type && member.Value.ValueKind is JsonValueKind.Object or JsonValueKind.Array)
            {
                Find(member.Value, type, Below(place, name), errors);
            }
        }
    }

    private static void WarnOfUnknown(string name, TypeMembers members, string place, DocumentErrors errors) => errors.Warn(
        $"{members.Type.Name}.{name} is unknown",
        () => $"{Below(place, name)}: is not a known field and was ignored.{Suggestion.Sentence(name, members.Known.Keys)}",
        isMisspelling: () => Suggestion.Nearest(name, members.Known.Keys) is not null);

    private static void WarnOfDuplicate(string name, Type type, string place, DocumentErrors errors) => errors.Warn(
        $"{type.Name}.{name} is a duplicate",
        () => $"{Below(place, name)}: is a duplicate field. Only one of them was used.");

    private static void FindInList(JsonElement list, JsonTypeInfo type, string place, DocumentErrors errors)
    {
        var at = 0;
        foreach (var element in list.EnumerateArray())
        {
            FindIn(element, type, $"{place}[{at++}]", errors);
        }
    }

    private static void FindInMap(JsonElement map, JsonTypeInfo type, string place, DocumentErrors errors)
    {
        foreach (var member in map.EnumerateObject())
        {
            FindIn(member.Value, type, Below(place, CheckedJson.NameOf(member)), errors);
        }
    }

    private static void FindDuplicates(JsonElement map, Type type, string place, DocumentErrors errors)
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        try
        {
            foreach (var name in map.EnumerateObject().Select(CheckedJson.NameOf).Where(name => !names.Add(name)))
            {
                WarnOfDuplicate(name, type, place, errors);
            }
        }
        catch (JsonException)
        {
            // If a name is not valid text, the serializer reports the error with its position.
        }
    }

    private static void FindIn(JsonElement element, JsonTypeInfo type, string place, DocumentErrors errors)
    {
        if (element.ValueKind != JsonValueKind.Null)
        {
            Find(element, type, place, errors);
        }
        else if (!type.Type.IsValueType)
        {
            errors.Add($"{place}: is null. Give it a value or leave it out.");
        }
    }

    private static string Below(string place, string name) => place.Length == 0 ? name : $"{place}.{name}";

    private static JsonTypeInfo ElementOf(JsonTypeInfo type) => type.Options.GetTypeInfo(type.ElementType!);

    private static TypeMembers MembersOf(JsonTypeInfo type) =>
        Members.GetOrAdd(type, static type => new(type.Type, ReadElsewhere(type), DurationsOf(type), type.Properties
            .Select((member, at) => (member.Name, At: at, Type: HoldsNulls(member) ? null : type.Options.GetTypeInfo(member.PropertyType)))
            .ToDictionary(member => member.Name, member => (member.At, member.Type), StringComparer.OrdinalIgnoreCase)));

    /// <summary>Whether documents of the record can have this member, which is not one of its properties.</summary>
    private static bool IsReadElsewhere(this JsonTypeInfo type, string name) =>
        MembersOf(type).ReadElsewhere.Contains(name, StringComparer.OrdinalIgnoreCase);

    private static IReadOnlyList<string> ReadElsewhere(JsonTypeInfo type) =>
        type.Type.GetCustomAttribute<ReadElsewhereAttribute>()?.Members ?? [];

    // The scheduler measures its own time, which is microseconds.
    private static HashSet<string> DurationsOf(JsonTypeInfo type) => type.Properties
        .Where(member => SavedValues.IsNanoseconds(member) && member.Name != nameof(AllocMetric.AllocationTime))
        .Select(member => member.Name)
        .ToHashSet(StringComparer.OrdinalIgnoreCase);

    private static bool HoldsNulls(JsonPropertyInfo member) =>
        member.AttributeProvider?.IsDefined(typeof(HoldsNullsAttribute), inherit: false) is true;

    /// <summary>The members of a record by name, with their positions and the types that must be checked.</summary>
    private sealed record TypeMembers(
        Type Type, IReadOnlyList<string> ReadElsewhere, HashSet<string> Durations, Dictionary<string, (int At, JsonTypeInfo? Type)> Known);
}

/// <summary>Marks a list or map that can contain null, so that <see cref="MemberCheck"/> does not report it.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class HoldsNullsAttribute : Attribute;

/// <summary>
/// Names members that documents of Nomad have besides a record's own. They are derived from others, or read by separate code, so they are
/// not misspelled.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class ReadElsewhereAttribute(params string[] members) : Attribute
{
    public IReadOnlyList<string> Members => members;
}
