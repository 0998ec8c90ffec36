using System.Reflection;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using NomadNodes.Model;

namespace NomadNodes.SeedSchema;

/// <summary>
/// Generates the JSON schema of seeds from the types of the reader, so it has every known member. Only the descriptions are written by
/// hand.
/// </summary>
internal sealed class SeedSchemaMaker
{
    public const string Command = "build/renew.sh";

    private const string OnlyExported = " Only an exported state can have this field.";

    private const string OnlySeed = " Only a seed can have this field.";

    private static readonly Dictionary<string, string> Members = new()
    {
        ["Index"] = "The index of the last write. Leave it out of a seed. A document with an Index is an exported state: "
            + "it must be complete, and the server loads it unchanged.",
        ["Identity"] = "The IDs of the server and of its signing key." + OnlyExported,
        ["TableIndexes"] = "The index of the last change to each table." + OnlyExported,
        ["NodePools"] = "The node pools. A seed can leave out the built-in pools, default and all.",
        ["Nodes"] = "The nodes, as their agents register them. In a seed, the server generates a missing ID, SecretID, Name or Datacenter. "
            + "The default Status is initializing.",
        ["Fill"] = "If true, the server adds missing drivers, resources and attributes to the Nodes, so that jobs can run on them."
            + OnlySeed,
        ["Fleet"] = "Adds Count numbered nodes that are ready and can run jobs. NodePool sets their pool, and Template sets their other "
            + "fields. Both are optional." + OnlySeed,
        ["Jobs"] = "The jobs, in the format of PUT /v1/jobs. The scheduler places the jobs of a seed, unless they already have Allocs.",
        ["JobSummaries"] = "The numbers of allocations of each job, by status." + OnlyExported,
        ["JobHistories"] = "The earlier versions of the jobs." + OnlyExported,
        ["JobSubmissions"] = "The sources of the jobs." + OnlyExported,
        ["ScalingPolicies"] = "The scaling policies of the jobs." + OnlyExported,
        ["ScalingEvents"] = "The scaling events of the jobs." + OnlyExported,
        ["Services"] = "The services that allocations have registered." + OnlyExported,
        ["Allocs"] = "The allocations that exist from the start. In a seed, each needs a NodeID and a JobID. "
            + "Other fields, such as ClientStatus, are optional.",
        ["Evals"] = "The evaluations." + OnlyExported,
        ["Deployments"] = "The deployments." + OnlyExported,
        ["Namespaces"] = "The namespaces. A seed can leave out the built-in namespace, default.",
        ["SchedulerConfiguration"] = "The configuration of the scheduler, in the format of PUT /v1/operator/scheduler/configuration.",
        ["AutopilotConfiguration"] = "The configuration of Autopilot." + OnlyExported,
        ["Variables"] = "The variables. In a seed, each has a Path, Items and an optional Namespace.",
        ["ACL"] = "The policies, roles, tokens, auth methods and binding rules. In a seed, the server generates missing IDs and secrets, "
            + "and tokens and roles refer to other objects by name. This field does not enable ACLs; the setting Acl:Enabled does.",
    };

    private static readonly Dictionary<(Type, string), string[]> Choices = new()
    {
        [(typeof(Node), "Status")] = ["", .. NodeStatus.All],
        [(typeof(Node), "SchedulingEligibility")] = ["", "eligible", "ineligible"],
        [(typeof(ACLToken), "Type")] = [ACLToken.Client, ACLToken.Management],
    };

    private static readonly JsonSerializerOptions Indented = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly JsonObject _definitions = [];

    public static string Make() => new SeedSchemaMaker().MakeDocument().ToJsonString(Indented) + "\n";

    private JsonObject MakeDocument()
    {
        var properties = new JsonObject
        {
            ["$schema"] = Described(new() { ["type"] = "string" }, "The address of this schema, for editors. The server ignores it."),
        };
        foreach (var member in PropertiesOf(typeof(StateDocument)))
        {
            properties[member.Name] = MakeMember(member);
        }

        return new JsonObject
        {
            ["$schema"] = "https://json-schema.org/draft/2020-12/schema",
            ["$comment"] = $"This file is generated. Do not edit it; run: {Command}",
            ["title"] = "A seed or an exported state of NomadNodes",
            ["description"] = "The initial state of a cluster. The fields have Nomad's names, in upper or lower case. "
                + "The server ignores unknown fields inside objects such as nodes and node pools.",
            ["type"] = "object",
            ["properties"] = properties,
            ["additionalProperties"] = false,
            ["$defs"] = Sorted(_definitions),
        };
    }

    private JsonObject MakeMember(JsonPropertyInfo member)
    {
        // A seed's jobs are read as they are sent, not as they are stored.
        var schema = member.Name == "Jobs" ? ListOf(Sent(typeof(JobRequest))) : Stored(member.PropertyType);
        var described = new JsonObject { ["description"] = Members[member.Name] };
        foreach (var (key, value) in schema)
        {
            described[key] = value?.DeepClone();
        }

        return described;
    }

    private JsonObject Stored(JsonPropertyInfo member) => SavedValues.IsDuration(member)
        ? Described(new() { ["type"] = new JsonArray("integer", "string", "null") }, "A number of nanoseconds, or a string such as 1h30m.")
        : Stored(member.PropertyType);

    /// <summary>A type as the document's own reader sees it.</summary>
    private JsonObject Stored(Type type)
    {
        if (type == typeof(Job))
        {
            return Sent(typeof(JobRequest));
        }

        var bare = Nullable.GetUnderlyingType(type) ?? type;
        if (Scalar(bare) is { } scalar)
        {
            return scalar;
        }
        // A map of texts has a separate reader without a description of its elements.
        if (bare.IsGenericType && bare.GetGenericTypeDefinition() == typeof(IReadOnlyDictionary<,>))
        {
            return MapOf(Stored(bare.GetGenericArguments()[1]));
        }

        var info = ModelJson.Default.GetTypeInfo(bare)!;
        return info.Kind switch
        {
            JsonTypeInfoKind.Object => Reference(
                bare.Name,
                () => PropertiesOf(bare).Select(member => (member.Name, WithChoices(bare, member.Name, Stored(member))))
                    .Concat(bare == typeof(Node) ? [ExtraAttributes(), Fill()] : [])),
            JsonTypeInfoKind.Enumerable => ListOf(Stored(info.ElementType!)),
            _ => [],
        };
    }

    // A stored node does not have these two members.
    private (string, JsonObject) ExtraAttributes() => (
        nameof(ExtraAttributes),
        Described(MapOf(Stored(typeof(string))), "Attributes that are added to the generated ones. Attributes replaces those."));

    private (string, JsonObject) Fill() => (
        nameof(Fill),
        Described(Stored(typeof(bool)), "Whether this node is filled. It takes precedence over the Fill of the seed."));

    private (string, JsonObject) Evaluate() => (
        nameof(Evaluate),
        Described(
            Stored(typeof(bool)),
            "Whether the scheduler evaluates this job of a seed. "
            + "The default is true for a job without Allocs, and for a service whose saved allocations await a replacement."));

    /// <summary>A type as a registration sends it: what its form reads, with the kinds of the properties that hold it.</summary>
    private JsonObject Sent(Type type)
    {
        var bare = Nullable.GetUnderlyingType(type) ?? type;
        if (Scalar(bare) is { } scalar)
        {
            return scalar;
        }

        if (bare.IsGenericType && bare.GetGenericTypeDefinition() == typeof(List<>))
        {
            return ListOf(Sent(bare.GetGenericArguments()[0]));
        }

        if (bare.IsGenericType && bare.GetGenericTypeDefinition() == typeof(Dictionary<,>))
        {
            return MapOf(Sent(bare.GetGenericArguments()[1]));
        }

        return bare.GetField("Form", BindingFlags.Public | BindingFlags.Static)?.GetValue(null) is IGoObject form
            ? Reference(
                "Sent" + bare.Name.Replace("Request", "", StringComparison.Ordinal),
                () => form.Members.Select(member => member.Path[^1])
                    .Select(name => (name, bare.GetProperty(name) is { } own ? Sent(own.PropertyType) : []))
                    .Concat(bare == typeof(JobRequest) ? [Evaluate()] : []))
            : [];
    }

    private static JsonObject? Scalar(Type type) => Type.GetTypeCode(type) switch
    {
        TypeCode.String => TypeOf("string"),
        TypeCode.Boolean => TypeOf("boolean"),
        TypeCode.Byte or TypeCode.SByte or TypeCode.Int16 or TypeCode.UInt16 or TypeCode.Int32 or TypeCode.UInt32 or TypeCode.Int64
            or TypeCode.UInt64 =>
            TypeOf("integer"),
        TypeCode.Single or TypeCode.Double => TypeOf("number"),
        _ when type == typeof(byte[]) => Described(TypeOf("string"), "Bytes, encoded as Base64."),
        _ when type == typeof(Timestamp) => Described(TypeOf("string"), "A time in the format of RFC 3339, such as 2026-01-01T00:00:00Z."),
        _ when type == typeof(AnyValue) || type == typeof(object) => [],
        _ => null,
    };

    private JsonObject Reference(string name, Func<IEnumerable<(string Name, JsonObject Schema)>> members)
    {
        if (!_definitions.ContainsKey(name))
        {
            // Added first, because a member can refer to the same type.
            _definitions[name] = new JsonObject();
            _definitions[name] = new JsonObject
            {
                ["type"] = new JsonArray("object", "null"),
                ["properties"] = new JsonObject(members().Select(member => KeyValuePair.Create(member.Name, (JsonNode?)member.Schema))),
            };
        }

        return new JsonObject { ["$ref"] = "#/$defs/" + name };
    }

    private static JsonObject WithChoices(Type type, string name, JsonObject schema)
    {
        if (Choices.TryGetValue((type, name), out var choices))
        {
            schema["enum"] = new JsonArray([.. choices.Select(choice => JsonValue.Create(choice)), null]);
        }

        return schema;
    }

    private static JsonObject TypeOf(string name) => new() { ["type"] = new JsonArray(name, "null") };

    private static JsonObject ListOf(JsonObject element) => new() { ["type"] = new JsonArray("array", "null"), ["items"] = element };

    private static JsonObject MapOf(JsonObject value) =>
        new() { ["type"] = new JsonArray("object", "null"), ["additionalProperties"] = value };

    private static JsonObject Described(JsonObject schema, string description)
    {
        schema["description"] = description;
        return schema;
    }

    private static IEnumerable<JsonPropertyInfo> PropertiesOf(Type type) =>
        ModelJson.Default.GetTypeInfo(type)!
            .Properties.Where(member => member.Set is not null || member.AssociatedParameter is not null || IsInit(type, member.Name));

    // Members with an initializer have no setter.
    private static bool IsInit(Type type, string name) => type.GetProperty(name)?.SetMethod is not null;

    private static JsonObject Sorted(JsonObject definitions) =>
        new(
            definitions
                .OrderBy(one => one.Key, StringComparer.Ordinal)
                .Select(one => KeyValuePair.Create(one.Key, one.Value?.DeepClone())));
}
