using System.Text.Json;

namespace NomadNodes.Jobs;

/// <summary>Decides how the members of a job, a group or a task are compared.</summary>
/// <param name="Ignored">Members that are not compared.</param>
/// <param name="Blocks">Members that are blocks, in the order in which differences show them.</param>
internal sealed record BlockRule(IReadOnlyList<string> Ignored, IReadOnlyList<string> Blocks)
{
    /// <summary>Returns the fields and blocks that differ. Either object can be null.</summary>
    public (List<FieldDiff> Fields, List<ObjectDiff> Objects) Compare(JsonElement? old, JsonElement? now)
    {
        var names = BlockComparison.NamesOf(old, now).Where(name => !Ignored.Contains(name) && !Blocks.Contains(name));
        var fields = BlockComparison.Fields(old, now, names).FindAll(field => field.Type != DiffType.None);
        return (
            fields,
            [
                .. Blocks.SelectMany(name =>
                    BlockComparison.Blocks(name, BlockComparison.Member(old, name), BlockComparison.Member(now, name))),
            ]);
    }
}

/// <summary>Compares blocks by their JSON. An empty block counts as missing.</summary>
internal static class BlockComparison
{
    // Maps whose entries are shown as fields of the surrounding block, such as Env[A].
    private static readonly HashSet<string> Maps =
    [
        "Meta", "Env", "CanaryMeta", "TaggedAddresses", "Header", "GetterOptions",
        "GetterHeaders", "Options", "ExtraClaims", "EnvoyDNSDiscovery", "Annotations",
    ];

    // Blocks that only drivers and plugins interpret. Their nested values are fields, such as port_map[0][db].
    private static readonly HashSet<string> FreeForm = ["Config", "Policy"];

    private static readonly HashSet<string> NotCompared = ["ID", "Target", "CreateIndex", "ModifyIndex", "Hash", "Stagger"];

    /// <summary>
    /// The name of each list of blocks, and the member that identifies a block. Without a key, a changed block is shown as deleted and
    /// added.
    /// </summary>
    private static readonly Dictionary<string, (string Name, string? Key)> Lists = new(StringComparer.Ordinal)
    {
        ["Constraints"] = ("Constraint", null),
        ["Affinities"] = ("Affinity", null),
        ["Spreads"] = ("Spread", null),
        ["Networks"] = ("Network", "Device"),
        ["DynamicPorts"] = ("Dynamic Port", "Label"),
        ["ReservedPorts"] = ("Static Port", "Label"),
        ["Devices"] = ("Device", "Name"),
        ["Services"] = ("Service", "Name"),
        ["Checks"] = ("Check", "Name"),
        ["Volumes"] = ("Volume", "Name"),
        ["VolumeMounts"] = ("VolumeMount", "Volume"),
        ["Templates"] = ("Template", "DestPath"),
        ["Artifacts"] = ("Artifact", null),
        ["Identities"] = ("Identity", "Name"),
        ["Actions"] = ("Action", "Name"),
        ["Secrets"] = ("Secret", "Name"),
        ["Connect"] = ("ConsulConnect", null),
    };

    public static JsonElement? Member(JsonElement? parent, string name) =>
        parent is { } element && element.TryGetProperty(name, out var value) && !IsEmpty(value) ? value : null;

    public static IEnumerable<string> NamesOf(JsonElement? old, JsonElement? now) => Names(old).Union(Names(now));

    /// <summary>Returns the sorted fields with these names, including equal ones.</summary>
    public static List<FieldDiff> Fields(JsonElement? old, JsonElement? now, IEnumerable<string> names)
    {
        var before = new Dictionary<string, string>(StringComparer.Ordinal);
        var after = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var name in names)
        {
            Add(before, old, name);
            Add(after, now, name);
        }

        return Compare(before, after);
    }

    /// <summary>Returns the blocks of a member that differ. The member can be an object or a list.</summary>
    public static IEnumerable<ObjectDiff> Blocks(string name, JsonElement? old, JsonElement? now)
    {
        var kind = (now ?? old)?.ValueKind;
        if (kind is null || (old is { } one && now is { } other && JsonElement.DeepEquals(one, other)))
        {
            return [];
        }

        if (kind == JsonValueKind.Array && (now ?? old)!.Value[0].ValueKind != JsonValueKind.Object)
        {
            return [Texts(name, old, now)];
        }

        if (kind == JsonValueKind.Array || name == "Volumes")
        {
            var (singular, key) = Lists.GetValueOrDefault(name, (name, null));
            return List(singular, key, Elements(old), Elements(now));
        }

        return Block(Lists.GetValueOrDefault(name, (name, null)).Name, old, now, isFreeForm: FreeForm.Contains(name)) is { } block
            ? [block]
            : [];
    }

    private static ObjectDiff? Block(string name, JsonElement? old, JsonElement? now, bool isFreeForm)
    {
        List<FieldDiff> fields;
        List<ObjectDiff> objects = [];
        if (isFreeForm)
        {
            fields = Compare(Flat(old), Flat(now));
        }
        else
        {
            var names = NamesOf(old, now).Where(member => !NotCompared.Contains(member)).ToList();
            fields = Fields(old, now, names.Where(member => !IsBlock(member, old) && !IsBlock(member, now)));
            objects =
            [
                .. names
                    .Where(member => IsBlock(member, old) || IsBlock(member, now))
                    .SelectMany(member => Blocks(member, Member(old, member), Member(now, member))),
            ];
        }

        var type = old is null ? DiffType.Added : now is null ? DiffType.Deleted : DiffType.Edited;
        return type == DiffType.Edited && objects.Count == 0 && fields.TrueForAll(field => field.Type == DiffType.None)
            ? null
            : new ObjectDiff(type, name, fields, objects);
    }

    private static IEnumerable<ObjectDiff> List(string name, string? key, List<JsonElement> old, List<JsonElement> now)
    {
        var left = new List<JsonElement>(old);
        var added = new List<JsonElement>();
        foreach (var element in now)
        {
            var same = left.FindIndex(other => JsonElement.DeepEquals(other, element));
            if (same < 0)
            {
                added.Add(element);
            }
            else
            {
                left.RemoveAt(same);
            }
        }

        foreach (var element in added)
        {
            var known = key is null ? -1 : left.FindIndex(other => TextOf(Member(other, key)) == TextOf(Member(element, key)));
            JsonElement? replaced = known < 0 ? null : left[known];
            if (known >= 0)
            {
                left.RemoveAt(known);
            }

            if (Block(name, replaced, element, isFreeForm: false) is { } block)
            {
                yield return block;
            }
        }

        foreach (var element in left)
        {
            yield return Block(name, element, null, isFreeForm: false)!;
        }
    }

    /// <summary>Nomad: a list of strings is compared as a set and shown as a block with a field for each string.</summary>
    private static ObjectDiff Texts(string name, JsonElement? old, JsonElement? now)
    {
        var before = Elements(old).ConvertAll(element => TextOf(element));
        var after = Elements(now).ConvertAll(element => TextOf(element));
        List<FieldDiff> fields =
        [
            .. before.Union(after)
                .Select(text => new FieldDiff(name, before.Contains(text) ? text : "", after.Contains(text) ? text : ""))
                .OrderBy(field => field.Old, StringComparer.Ordinal),
        ];
        var isAdded = fields.Exists(field => field.Type == DiffType.Added);
        var isDeleted = fields.Exists(field => field.Type == DiffType.Deleted);
        return new ObjectDiff(isAdded == isDeleted ? DiffType.Edited : isAdded ? DiffType.Added : DiffType.Deleted, name, fields, []);
    }

    private static List<FieldDiff> Compare(Dictionary<string, string> old, Dictionary<string, string> now) =>
    [
        .. old.Keys.Union(now.Keys)
            .Order(StringComparer.Ordinal)
            .Select(name => new FieldDiff(name, old.GetValueOrDefault(name, ""), now.GetValueOrDefault(name, ""))),
    ];

    private static void Add(Dictionary<string, string> fields, JsonElement? parent, string name)
    {
        if (parent is not { } element || !element.TryGetProperty(name, out var value))
        {
            return;
        }

        if (value.ValueKind != JsonValueKind.Null)
        {
            Flatten(fields, name, value);
        }
    }

    private static Dictionary<string, string> Flat(JsonElement? block)
    {
        var fields = new Dictionary<string, string>(StringComparer.Ordinal);
        if (block is { } element)
        {
            Flatten(fields, "", element);
        }

        return fields;
    }

    private static void Flatten(Dictionary<string, string> fields, string name, JsonElement value)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object:
                foreach (var member in value.EnumerateObject())
                {
                    Flatten(fields, name.Length == 0 ? member.Name : $"{name}[{member.Name}]", member.Value);
                }

                break;
            case JsonValueKind.Array:
                for (var i = 0; i < value.GetArrayLength(); i++)
                {
                    Flatten(fields, $"{name}[{i}]", value[i]);
                }

                break;
            default:
                fields[name] = TextOf(value);
                break;
        }
    }

    private static string TextOf(JsonElement? value) => value switch
    {
        { ValueKind: JsonValueKind.String } text => text.GetString()!,
        { ValueKind: JsonValueKind.True } => "true",
        { ValueKind: JsonValueKind.False } => "false",
        // A whole number of a driver's configuration is a float in JSON.
        { ValueKind: JsonValueKind.Number } number =>
            number.GetRawText() is var digits && digits.EndsWith(".0", StringComparison.Ordinal) ? digits[..^2] : digits,
        _ => "",
    };

    private static bool IsBlock(string name, JsonElement? parent) =>
        !Maps.Contains(name) && Member(parent, name) is { ValueKind: JsonValueKind.Object or JsonValueKind.Array };

    private static bool IsEmpty(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Null => true,
        JsonValueKind.Array => value.GetArrayLength() == 0,
        JsonValueKind.Object => !value.EnumerateObject().Any(),
        _ => false,
    };

    private static IEnumerable<string> Names(JsonElement? block) => block?.EnumerateObject().Select(member => member.Name) ?? [];

    private static List<JsonElement> Elements(JsonElement? list) => list switch
    {
        { ValueKind: JsonValueKind.Array } array => [.. array.EnumerateArray()],
        { ValueKind: JsonValueKind.Object } map => [.. map.EnumerateObject().Select(member => member.Value)],
        _ => [],
    };
}
