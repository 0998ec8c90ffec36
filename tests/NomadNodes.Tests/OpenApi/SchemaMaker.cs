using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.OpenApi;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Tests.OpenApi;

/// <summary>Makes the schemas of the API document. The types that declare requests and records become named schemas.</summary>
internal sealed class SchemaMaker(OpenApiDocument document)
{
    private static readonly NullabilityInfoContext Nullability = new();

    // PUT and POST share the description of an endpoint.
    private readonly Dictionary<string, string> _namesOfShown = [];

    /// <summary>The schema of a request's body.</summary>
    /// <param name="example">The body.</param>
    /// <param name="operation">Names the schema if no type does.</param>
    public IOpenApiSchema OfRequest(Example example, string operation) =>
        example.Type is { } type
            ? ListIf(Parse(example) is JsonArray, (IOpenApiSchema?)Scalar(type) ?? Sent(type))
            : Shown(Parse(example), operation + "Request");

    /// <summary>The schema of a response's body.</summary>
    /// <param name="example">The body.</param>
    /// <param name="operation">Names the schema if no type does.</param>
    public IOpenApiSchema OfResponse(Example example, string operation)
    {
        var node = Parse(example);
        if (example.Type is not { } type)
        {
            return Shown(node, operation + "Response");
        }

        // An exported state has the stored form of its records, and is also the body of an import.
        if (type == typeof(StateDocument))
        {
            return Sent(type);
        }

        var sample = (node as JsonArray)?[0] ?? node;
        var schema = example.Name is { } stub ? Component(stub, () => Stub(type)) : Scalar(type) ?? Record(type, sample);
        return ListIf(node is JsonArray, schema);
    }

    private IOpenApiSchema Shown(JsonNode? body, string name)
    {
        var element = body is JsonArray { Count: > 0 } list ? list[0] : body;
        if (element is not JsonObject { Count: > 0 })
        {
            return ExampleSchema.Of(body);
        }

        _namesOfShown.TryAdd(element.ToJsonString(), char.ToUpperInvariant(name[0]) + name[1..]);
        return ListIf(body is JsonArray, Component(_namesOfShown[element.ToJsonString()], () => (OpenApiSchema)ExampleSchema.Of(element)));
    }

    private static IOpenApiSchema ListIf(bool isList, IOpenApiSchema schema) =>
        isList ? new OpenApiSchema { Type = JsonSchemaType.Array, Items = schema } : schema;

    private static JsonNode? Parse(Example example) => JsonNode.Parse(example.Json);

    private OpenApiSchemaReference Component(string name, Func<OpenApiSchema> make)
    {
        document.Components ??= new OpenApiComponents();
        document.Components.Schemas ??= new SortedDictionary<string, IOpenApiSchema>(StringComparer.Ordinal);
        if (!document.Components.Schemas.ContainsKey(name))
        {
            // There already when a member refers to it.
            document.Components.Schemas[name] = new OpenApiSchema();
            document.Components.Schemas[name] = make();
        }

        return new OpenApiSchemaReference(name, document);
    }

    /// <summary>A stub always has all of its members.</summary>
    private OpenApiSchema Stub(Type type) => new()
    {
        Type = JsonSchemaType.Object,
        Properties = type.GetProperties().ToDictionary(property => property.Name, property => Value(property, null, Record)),
        Required = type.GetProperties().Select(property => property.Name).ToHashSet(),
    };

    /// <summary>A record as the server writes it.</summary>
    private IOpenApiSchema Record(Type type, JsonNode? sample) => Component(type.Name, () => typeof(IWireForm).IsAssignableFrom(type)
        ? Written(type, ObjectOf(((IWireForm)Specimen.Of(type)).WriteTo), ObjectOf(((IWireForm)Specimen.Empty(type)).WriteTo))
        : Written(type, sample as JsonObject ?? [], sample as JsonObject ?? []));

    /// <param name="type">Declares the members.</param>
    /// <param name="all">Every member that can be written.</param>
    /// <param name="always">The members that are always written.</param>
    private OpenApiSchema Written(Type type, JsonObject all, JsonObject always) => new()
    {
        Type = JsonSchemaType.Object,
        Properties = all.ToDictionary(
            member => member.Key,
            member =>
                type.GetProperty(member.Key) is { } property ? Value(property, member.Value, Record) : ExampleSchema.Of(member.Value)),
        Required = always.Select(member => member.Key).ToHashSet(),
    };

    /// <summary>Creates the schema of a type in requests. No member is required, because all have defaults.</summary>
    private OpenApiSchemaReference Sent(Type type) =>
        Component(typeof(IWireForm).IsAssignableFrom(type) ? type.Name + "Input" : type.Name, () => new OpenApiSchema
        {
            Type = JsonSchemaType.Object,
            Properties = SentMembers(type).ToDictionary(
                member => member.Name,
                member => member.Property is { } property ? Value(property, null, (child, _) => Sent(child)) : new OpenApiSchema()),
        });

    private static IEnumerable<(string Name, PropertyInfo? Property)> SentMembers(Type type)
    {
        if (type.GetField("Form", BindingFlags.Public | BindingFlags.Static)?.GetValue(null) is not { } form)
        {
            return type.GetProperties()
                .Where(property => property.SetMethod is not null)
                .Select(property => (property.Name, (PropertyInfo?)property));
        }

        var members = (IEnumerable)form.GetType().GetField("_members", BindingFlags.NonPublic | BindingFlags.Instance)!.GetValue(form)!;
        return members.Cast<object>().Select(member => (string[])member.GetType().GetProperty("Path")!.GetValue(member)!)
            .Select(path => (path[^1], type.GetProperty(path[^1]) ?? type.GetProperty(path[0])?.PropertyType.GetProperty(path[^1])));
    }

    private static IOpenApiSchema Value(PropertyInfo property, JsonNode? sample, Func<Type, JsonNode?, IOpenApiSchema> nested) =>
        Value(Nullability.Create(property), sample, nested);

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
                || ExampleSchema.Of(sample) is OpenApiSchema { Type: { } written } && written == expected;
        }

        return type.IsAssignableTo(typeof(IEnumerable)) && MapValue(type) is null ? sample is JsonArray : sample is JsonObject;
    }

    // Weights of pools and the like keep their order in a list of pairs.
    private static Type? MapValue(Type type) => type.GetInterfaces().Append(type).FirstOrDefault(one =>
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
        _ when type == typeof(AnyValue) || type == typeof(object) || type == typeof(JsonElement) => new(),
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
            ? new OpenApiSchema { OneOf = [schema, new OpenApiSchema { Type = JsonSchemaType.Null }] }
            : schema;
    }

    private static JsonObject ObjectOf(Action<GoWriter> write) =>
        JsonNode.Parse(Encoding.UTF8.GetString(WireBytes.Of(write, static (w, write) => write(w))))!.AsObject();

    /// <summary>Records made to see what is written of them.</summary>
    private static class Specimen
    {
        public static object Empty(Type type) =>
            type.GetConstructor(Type.EmptyTypes) is { } make ? make.Invoke(null) : RuntimeHelpers.GetUninitializedObject(type);

        /// <summary>A record in which everything is there: lists and maps have one element.</summary>
        public static object Of(Type type)
        {
            var record = Empty(type);
            foreach (var property in type.GetProperties().Where(property => property.SetMethod is not null))
            {
                property.SetValue(record, Filled(property.PropertyType));
            }

            return record;
        }

        private static object? Filled(Type type)
        {
            var bare = Nullable.GetUnderlyingType(type) ?? type;
            if (bare == typeof(string))
            {
                return "x";
            }

            if (bare == typeof(Timestamp))
            {
                return Timestamp.FromUnixSeconds(1);
            }

            if (bare == typeof(bool))
            {
                return true;
            }

            if (bare == typeof(AnyValue))
            {
                return new AnyValue("x");
            }

            if (bare.IsPrimitive)
            {
                return Convert.ChangeType(1, bare, null);
            }

            if (bare.IsArray)
            {
                return OneOf(bare.GetElementType()!);
            }

            if (MapValue(bare) is { } value)
            {
                var map = (IDictionary)Activator.CreateInstance(typeof(Dictionary<,>).MakeGenericType(typeof(string), value))!;
                map["x"] = Filled(value);
                return map;
            }

            return bare.IsAssignableTo(typeof(IEnumerable)) ? OneOf(bare.GetGenericArguments()[0]) : Of(bare);
        }

        private static Array OneOf(Type element)
        {
            var list = Array.CreateInstance(element, 1);
            list.SetValue(Filled(element), 0);
            return list;
        }
    }
}
