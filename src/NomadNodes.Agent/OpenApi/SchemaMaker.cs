using System.Collections;
using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.OpenApi;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Cli.OpenApi;

/// <summary>Makes the schemas of the API document. The types that declare requests and records become named schemas.</summary>
internal sealed class SchemaMaker(OpenApiDocument document)
{
    private readonly NullabilityInfoContext _nullability = new();

    // PUT and POST share the description of an endpoint.
    private readonly Dictionary<string, string> _namesOfShown = [];

    /// <summary>The schema of a request's body.</summary>
    /// <param name="example">The body.</param>
    /// <param name="operation">Names the schema if no type does.</param>
    public IOpenApiSchema OfRequest(Example example, string operation) =>
        example.Type is { } type
            ? ListIf(Parse(example) is JsonArray, (IOpenApiSchema?)Scalar(type) ?? Sent(type))
            : Shown(example, operation + "Request");

    /// <summary>The schema of a response's body.</summary>
    /// <param name="example">The body.</param>
    /// <param name="operation">Names the schema if no type does.</param>
    public IOpenApiSchema OfResponse(Example example, string operation)
    {
        var schema = example.Type is { } type ? Typed(type, Parse(example), example.Name) : Shown(example, operation + "Response");
        return example.CanBeNull ? OrNull(schema) : schema;
    }

    /// <summary>The schema of a response of the control API.</summary>
    /// <param name="type">The type of the body.</param>
    /// <param name="hasWarnings">Whether the response can have warnings about the request's body.</param>
    public IOpenApiSchema OfControlResponse(Type type, bool hasWarnings)
    {
        // An exported state has the stored form of its records, and is also the body of an import.
        var schema = type == typeof(StateDocument) ? Sent(type) : Serialized(type);
        if (hasWarnings)
        {
            var warnings = new OpenApiSchema { Type = JsonSchemaType.Array, Items = Scalar(typeof(string)) };
            document.Components!.Schemas![type.Name].Properties!.TryAdd("Warnings", warnings);
        }

        return schema;
    }

    private IOpenApiSchema Typed(Type type, JsonNode? body, string? stub = null)
    {
        var sample = (body as JsonArray)?.FirstOrDefault() ?? body;
        return ListIf(body is JsonArray, stub is null ? Scalar(type) ?? Record(type, sample) : Component(stub, () => Stub(type)));
    }

    private IOpenApiSchema Shown(Example example, string name)
    {
        var body = Parse(example);
        var element = body is JsonArray { Count: > 0 } list ? list[0] : body;
        if (element is not JsonObject { Count: > 0 })
        {
            return ExampleSchema.Of(body);
        }

        _namesOfShown.TryAdd(element.ToJsonString(), char.ToUpperInvariant(name[0]) + name[1..]);
        return ListIf(body is JsonArray, Component(_namesOfShown[element.ToJsonString()], () => ExampleSchema.Of(element, Declared)));

        IOpenApiSchema? Declared(string member, JsonNode? value) => example.Members?.GetValueOrDefault(member) is not { } type ? null
            : Nullable.GetUnderlyingType(type) is { } bare ? OrNull(Typed(bare, value))
            : Typed(type, value);
    }

    /// <summary>A type as System.Text.Json writes it. Some responses leave out members that are null, so those are not required.</summary>
    private OpenApiSchemaReference Serialized(Type type) => Component(type.Name, () =>
    {
        var members = ControlJson.Options.GetTypeInfo(type).Properties.Where(member => member.Get is not null).ToList();
        return new OpenApiSchema
        {
            Type = JsonSchemaType.Object,
            Properties = members.ToDictionary(
                member => member.Name, member => Value((PropertyInfo)member.AttributeProvider!, null, (child, _) => Serialized(child))),
            Required = members.Where(member => !member.IsGetNullable).Select(member => member.Name).ToHashSet(),
        };
    });

    private static IOpenApiSchema ListIf(bool isList, IOpenApiSchema schema) =>
        isList ? new OpenApiSchema { Type = JsonSchemaType.Array, Items = schema } : schema;

    private static JsonNode? Parse(Example example) => JsonNode.Parse(example.Json);

    private OpenApiSchemaReference Component(string name, Func<OpenApiSchema> make)
    {
        document.Components!.Schemas ??= new SortedDictionary<string, IOpenApiSchema>(StringComparer.Ordinal);
        if (!document.Components.Schemas.ContainsKey(name))
        {
            // The schema is registered before its members are created, because a member can refer to it.
            document.Components.Schemas[name] = new OpenApiSchema();
            document.Components.Schemas[name] = make();
        }

        return new OpenApiSchemaReference(name, document);
    }

    /// <summary>A stub has all of its members, except for the nulls that Nomad for Linux leaves out.</summary>
    private OpenApiSchema Stub(Type type) => new()
    {
        Type = JsonSchemaType.Object,
        Properties = type.GetProperties().ToDictionary(property => property.Name, property => Value(property, null, Record)),
        Required = Required(type, type.GetProperties().Select(property => property.Name)),
    };

    /// <summary>A record as the server writes it.</summary>
    private IOpenApiSchema Record(Type type, JsonNode? sample) => Component(type.Name, () => typeof(IWireForm).IsAssignableFrom(type)
        ? Written(type, ObjectOf(Specimen.Of(type), ApiVersion.Default), EmptyInEachVersion(type))
        : Written(type, sample as JsonObject ?? [], [sample as JsonObject ?? []]));

    /// <param name="type">Declares the members.</param>
    /// <param name="all">Every member that can be written.</param>
    /// <param name="least">For each version of Nomad, the members that it always writes.</param>
    private OpenApiSchema Written(Type type, JsonObject all, List<JsonObject> least) => new()
    {
        Type = JsonSchemaType.Object,
        Properties = all.ToDictionary(member => member.Key, member =>
        {
            var schema = type.GetProperty(member.Key) is { } own ? Value(own, member.Value, Record) : ExampleSchema.Of(member.Value);
            return least.Exists(one => one.TryGetPropertyValue(member.Key, out var value) && value is null) ? OrNull(schema) : schema;
        }),
        Required = Required(type, least[^1].Select(member => member.Key).Where(name => least.TrueForAll(one => one.ContainsKey(name)))),
    };

    private static HashSet<string> Required(Type type, IEnumerable<string> written) =>
        [.. written.Where(name => !LinuxJson.OmitsNull(type, name))];

    /// <summary>Creates the schema of a type in requests. No member is required, because all have defaults.</summary>
    private OpenApiSchemaReference Sent(Type type) =>
        Component(typeof(IWireForm).IsAssignableFrom(type) ? type.Name + "Input" : type.Name, () => new OpenApiSchema
        {
            Type = JsonSchemaType.Object,
            Properties = FormOf(type) is { } form
                ? form.Members.ToDictionary(member => member.Path[^1], member => SentMember(type, member.Path, member.Type))
                : type.GetProperties().Where(property => property.SetMethod is not null).SelectMany(SentMembers)
                    .Concat(type == typeof(Node) ? MembersOfNewNode() : [])
                    .ToDictionary(),
        });

    /// <summary>Fill can be null, or a generated client would send false, which takes precedence over the Fill of the request.</summary>
    private IEnumerable<(string Name, IOpenApiSchema Schema)> MembersOfNewNode() =>
    [
        .. SentMembers(typeof(DocumentNode).GetProperty(nameof(DocumentNode.ExtraAttributes))!),
        (FillMember.Name, OrNull(Scalar(typeof(bool))!)),
    ];

    /// <summary>The times of a boot are sent as two members.</summary>
    private IEnumerable<(string Name, IOpenApiSchema Schema)> SentMembers(PropertyInfo property) =>
        property.PropertyType == typeof(BootTimes) || property.PropertyType == typeof(IReadOnlyList<BootTimes>)
            || property.PropertyType == typeof(BootMembers)
            ? BootMembers.Names.Select<string, (string, IOpenApiSchema)>(name => (name, OrNull(Scalar(typeof(string))!)))
            : [(property.Name, SentValue(property))];

    /// <summary>A member without a property of its name has the type as which it is read. Go accepts null for every member.</summary>
    private IOpenApiSchema SentMember(Type owner, string[] path, Type read) =>
        (owner.GetProperty(path[^1]) ?? owner.GetProperty(path[0])?.PropertyType.GetProperty(path[^1])) is { } property
            ? SentValue(property)
            : OrNull(ReadAs(Nullable.GetUnderlyingType(read) ?? read));

    private IOpenApiSchema ReadAs(Type type) => type.GenericTypeArguments switch
    {
        [var element] when type.IsAssignableTo(typeof(IList)) => ListIf(true, ReadAs(element)),
        [_, var value] when MapValue(type) is not null =>
            new OpenApiSchema { Type = JsonSchemaType.Object, AdditionalProperties = ReadAs(value) },
        _ => FormOf(type) is null ? Scalar(type) ?? ExampleSchema.Any() : Sent(type),
    };

    // Nomad: a time to live is a number of nanoseconds or a Go duration.
    private IOpenApiSchema SentValue(PropertyInfo property) =>
        property.PropertyType == typeof(object) && property.Name.EndsWith("TTL", StringComparison.Ordinal)
            ? new OpenApiSchema { Type = JsonSchemaType.Integer | JsonSchemaType.String | JsonSchemaType.Null, Format = "int64" }
            : Value(property, null, (child, _) => Sent(child));

    private static IGoObject? FormOf(Type type) =>
        type.GetField("Form", BindingFlags.Public | BindingFlags.Static)?.GetValue(null) as IGoObject;

    private IOpenApiSchema Value(PropertyInfo property, JsonNode? sample, Func<Type, JsonNode?, IOpenApiSchema> nested) =>
        Value(_nullability.Create(property), sample, nested);

    /// <param name="declared">The type, and whether it can be null.</param>
    /// <param name="sample">The JSON of a record, or null for a request.</param>
    /// <param name="nested">Makes the schema of a record or request.</param>
    private static IOpenApiSchema Value(NullabilityInfo declared, JsonNode? sample, Func<Type, JsonNode?, IOpenApiSchema> nested)
    {
        var type = Nullable.GetUnderlyingType(declared.Type) ?? declared.Type;
        if (sample is not null && !IsWrittenAs(type, sample))
        {
            return ExampleSchema.Of(sample);
        }

        // A string that is null is written as an empty one.
        var isNull = type == typeof(Timestamp)
            || (declared.ReadState == NullabilityState.Nullable && (type != typeof(string) || sample is null));
        var schema = Scalar(type) ?? Collection(type, declared, sample, nested) ?? nested(type, sample);
        return isNull ? OrNull(schema) : schema;
    }

    private static OpenApiSchema? Collection(
        Type type, NullabilityInfo declared, JsonNode? sample, Func<Type, JsonNode?, IOpenApiSchema> nested)
    {
        if (!type.IsAssignableTo(typeof(IEnumerable)))
        {
            return null;
        }

        if (MapValue(type) is null)
        {
            var element = declared.ElementType ?? declared.GenericTypeArguments[0];
            return new OpenApiSchema
            {
                Type = JsonSchemaType.Array,
                Items = Value(element, (sample as JsonArray)?.FirstOrDefault(), nested),
            };
        }

        var value = declared.GenericTypeArguments is [var pair] ? pair.GenericTypeArguments[1] : declared.GenericTypeArguments[1];
        return new OpenApiSchema
        {
            Type = JsonSchemaType.Object,
            AdditionalProperties = Value(value, (sample as JsonObject)?.FirstOrDefault().Value, nested),
        };
    }

    /// <summary>
    /// Whether a value is written as its type suggests: some numbers are written as text, and a stub has a flag for some records.
    /// </summary>
    private static bool IsWrittenAs(Type type, JsonNode sample)
    {
        if (Scalar(type) is { } scalar)
        {
            return scalar.Type is not { } expected
                || ExampleSchema.Of(sample).Type == expected;
        }

        return type.IsAssignableTo(typeof(IEnumerable)) && MapValue(type) is null ? sample is JsonArray : sample is JsonObject;
    }

    // Weights of pools and the like keep their order in a list of pairs.
    public static Type? MapValue(Type type) => type.GetInterfaces().Append(type).FirstOrDefault(one =>
        one.IsGenericType
        && one.GetGenericTypeDefinition() == typeof(IEnumerable<>)
        && one.GetGenericArguments()[0] is { IsGenericType: true } pair
        && pair.GetGenericTypeDefinition() == typeof(KeyValuePair<,>))
        ?.GetGenericArguments()[0].GetGenericArguments()[1];

    private static OpenApiSchema? Scalar(Type type) => Type.GetTypeCode(type) switch
    {
        _ when type.IsEnum => new() { Type = JsonSchemaType.String },
        TypeCode.String => new() { Type = JsonSchemaType.String },
        TypeCode.Boolean => new() { Type = JsonSchemaType.Boolean },
        TypeCode.Byte or TypeCode.SByte or TypeCode.Int16 or TypeCode.UInt16 or TypeCode.Int32 =>
            new() { Type = JsonSchemaType.Integer, Format = "int32" },
        TypeCode.UInt32 or TypeCode.Int64 or TypeCode.UInt64 => new() { Type = JsonSchemaType.Integer, Format = "int64" },
        TypeCode.Single or TypeCode.Double => new() { Type = JsonSchemaType.Number, Format = "double" },
        _ when type == typeof(Timestamp) || type == typeof(DateTimeOffset) => new() { Type = JsonSchemaType.String, Format = "date-time" },
        _ when type == typeof(ReadOnlySpan<char>) => Scalar(typeof(string)),
        _ when type == typeof(KeyValuePair<string, string>) =>
            new() { Type = JsonSchemaType.Object, AdditionalProperties = Scalar(typeof(string)) },
        _ when type == typeof(byte[]) => new() { Type = JsonSchemaType.String, Format = "byte" },
        _ when type == typeof(AnyValue) || type == typeof(object) || type == typeof(JsonElement) => ExampleSchema.Any(),
        _ => null,
    };

    private static IOpenApiSchema OrNull(IOpenApiSchema schema)
    {
        if (schema is OpenApiSchema { Type: { } type } own)
        {
            own.Type = type | JsonSchemaType.Null;
            return own;
        }

        return schema is OpenApiSchemaReference
            ? new OpenApiSchema { OneOf = [schema, ExampleSchema.Null()] }
            : schema;
    }

    private static List<JsonObject> EmptyInEachVersion(Type type) =>
        [.. VersionRules.Columns.Select(column => ObjectOf(Specimen.Empty(type), column.Version))];

    private static JsonObject ObjectOf(object record, ApiVersion version) =>
        JsonNode.Parse(Encoding.UTF8.GetString(WireBytes.In(version, (IWireForm)record)))!.AsObject();
}
