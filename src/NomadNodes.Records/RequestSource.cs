namespace NomadNodes.Records;

/// <summary>
/// Generates the class for a record in requests. It is a separate class, because a null value in a request stands for the default.
/// </summary>
internal sealed class RequestSource(RecordDeclaration record)
{
    private readonly string _goName = record.RequestGoName!;

    /// <summary>Gets whether Nomad reads the request into a type of its client library, and not into the stored type.</summary>
    private bool IsApiType => _goName.StartsWith("api.");

    public static string Of(RecordDeclaration record) => new RequestSource(record).Text();

    private string Text()
    {
        var sent = record.Stored.Where(p => !IsApiType || p.Type.Shape != Shape.Time).ToList();
        var used = sent.Where(p => !p.IsIgnoredInRequest).ToList();
        var scalars = used.Where(p => !IsReplaced(p) && p.Type.Shape is Shape.Text or Shape.Bool or Shape.Signed or Shape.Unsigned);
        var type = record.Name + "Request";
        return $$"""

        namespace NomadNodes.Model
        {
            internal sealed partial class {{type}}
            {
                public static readonly GoObject<{{type}}> Form = CreateForm();

        {{RecordSource.Lines(used.Select(Property))}}

                private static GoObject<{{type}}> CreateForm()
                {
                    var form = new GoObject<{{type}}>("{{_goName}}")
        {{RecordSource.Lines(Readers(sent, type))}};
                    AddMembers(form);
                    return form;
                }

                static partial void AddMembers(GoObject<{{type}}> form);

                /// <summary>
                /// Generates the method that replaces defaults with the values of a request. Members that are objects are not merged.
                /// </summary>
                public {{record.FullName}} Over({{record.FullName}} defaults) => defaults with
                {
        {{RecordSource.Lines(scalars.Select(p => $"    {p.Name} = {Value(p)},"))}}
                };
            }
        }
        """;
    }

    /// <summary>Gets whether the anonymous struct around the record has a member with the name of the property.</summary>
    private bool IsReplaced(RecordProperty p) => _goName.Contains($" {p.Name} ");

    private IEnumerable<string> Readers(List<RecordProperty> sent, string type) => !sent.Any(IsReplaced) ? sent.Select(Reader) :
    [
        .. sent.Where(IsReplaced).Select(Reader),
        $".Embed(\"Alias\", new GoObject<{type}>(\"structs.Alias\")",
        .. sent.Where(p => !IsReplaced(p)).Select(Reader),
        ", r => r)",
    ];

    private string Reader(RecordProperty p) => p.Type switch
    {
        _ when p.IsIgnoredInRequest => $".Ignored(\"{p.Name}\", {KindOf(p)})",
        _ when IsReplaced(p) => Member(p),
        { Shape: Shape.Text } when !IsApiType && p.GoType is { } go => $".String(\"{p.Name}\", (r, v) => r.{p.Name} = v, \"{go}\")",
        { Shape: Shape.Text } => $".{Optional(p)}String(\"{p.Name}\", (r, v) => r.{p.Name} = v)",
        { Shape: Shape.Bool } => $".{Optional(p)}Bool(\"{p.Name}\", (r, v) => r.{p.Name} = v)",
        { Shape: Shape.Signed } when p.IsOptionalInRequest =>
            $".OptionalInt(\"{p.Name}\", (r, v) => r.{p.Name} = v, GoKinds.{IntegerKind(p.GoType)})",
        { Shape: Shape.Signed } => $".Int(\"{p.Name}\", (r, v) => r.{p.Name} = v, \"{p.GoType ?? "int"}\")",
        { Shape: Shape.Unsigned } => $".{Optional(p)}Uint(\"{p.Name}\", (r, v) => r.{p.Name} = v)",
        _ => Member(p),
    };

    private string Member(RecordProperty p) => $".Member(\"{p.Name}\", {KindOf(p)}, r => r.{p.Name}, (r, v) => r.{p.Name} = v)";

    private string Property(RecordProperty p) => p.Type.Shape == Shape.Text && !p.IsOptionalInRequest
        ? $"public string {p.Name} {{ get; set; }} = \"\";\n"
        : $"public {TypeOf(p)} {p.Name} {{ get; set; }}\n";

    private string TypeOf(RecordProperty p) => p.Type switch
    {
        _ when IsReplaced(p) => "object?",
        { Shape: Shape.Text } => "string?",
        { Shape: Shape.Any } => p.GoType?.StartsWith("[]") == true ? "List<object?>?" : "Dictionary<string, object?>?",
        { Shape: Shape.Bytes } => "byte[]?",
        { Shape: Shape.Record } => RequestOf(p.Type) + "?",
        { Shape: Shape.Map, Element: { Shape: Shape.Record } e } => $"Dictionary<string, {RequestOf(e)}?>?",
        { Shape: Shape.Map } => "Dictionary<string, string>?",
        { Shape: Shape.List, Element: { Shape: Shape.Record } e } => $"List<{RequestOf(e)}{(e.IsHeldByValue ? "" : "?")}>?",
        { Shape: Shape.List } => "List<string>?",
        _ => p.Type.Name + (p.IsOptionalInRequest ? "?" : ""),
    };

    private string KindOf(RecordProperty p) => p.Type switch
    {
        _ when IsReplaced(p) => _goName.Contains($" {p.Name} string") ? "GoKinds.String" : "GoKinds.Any",
        { Shape: Shape.Text } => "GoKinds.String",
        { Shape: Shape.Bool } => "GoKinds.Bool",
        { Shape: Shape.Signed } => $"GoKinds.{IntegerKind(p.GoType)}",
        { Shape: Shape.Unsigned } => "GoKinds.Uint64",
        { Shape: Shape.Time } => "GoTime.Kind",
        { Shape: Shape.Any } => $"GoKinds.Stored{(p.GoType?.StartsWith("[]") == true ? "List" : "Object")}(\"{GoTypeOf(p)}\")",
        { Shape: Shape.Bytes } => "GoKinds.Bytes",
        { Shape: Shape.Record } => $"GoKinds.Pointer({RequestOf(p.Type)}.Form)",
        { Shape: Shape.Map, Element: { Shape: Shape.Record } e } => $"GoKinds.Map(GoKinds.Pointer({RequestOf(e)}.Form))",
        { Shape: Shape.Map } => "GoKinds.StringMap",
        { Shape: Shape.List, Element: { Shape: Shape.Record } e } =>
            e.IsHeldByValue ? $"GoKinds.List({RequestOf(e)}.Form)" : $"GoKinds.List(GoKinds.Pointer({RequestOf(e)}.Form))",
        _ => "GoKinds.Strings",
    };

    private string? GoTypeOf(RecordProperty p) => IsApiType ? p.GoType?.Replace("structs.", "api.") : p.GoType;

    private static string Value(RecordProperty p) => p.IsOptionalInRequest ? $"{p.Name} ?? defaults.{p.Name}" : p.Name;

    private static string RequestOf(PropertyType type) => type.ShortName + "Request";

    private static string Optional(RecordProperty p) => p.IsOptionalInRequest ? "Optional" : "";

    private static string IntegerKind(string? goType) => goType switch
    {
        "time.Duration" => "Duration",
        "int8" => "Int8",
        "int64" => "Int64",
        _ => "Int",
    };
}
