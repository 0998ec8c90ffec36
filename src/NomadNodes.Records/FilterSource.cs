namespace NomadNodes.Records;

/// <summary>Generates the filter type of a record, with the Go types that appear in Nomad's error texts.</summary>
internal static class FilterSource
{
    /// <summary>
    /// The properties of an embedded Go struct are also members of that struct. A member of older versions is a field of their struct,
    /// even if it is not stored.
    /// </summary>
    public static IEnumerable<string> MembersOf(RecordDeclaration record) => record.Stored
        .Concat(record.Written.Where(p => p.IsJsonOnly && p.IsOnlyInOlderVersions))
        .Where(p => p.IsInFilters)
        .GroupBy(p => p.EmbeddedIn ?? p.Name)
        .Select(group => group.First().EmbeddedIn is { } goName
            ? $"m.Struct(\"{goName.Substring(goName.LastIndexOf('.') + 1)}\", static r => r, "
                + $"FilterTypes.Struct<{record.FullName}>(\"{goName}\", m => m{string.Concat(group.Select(Member))}));"
            : group.First().IfExistsIn("v", $"m{Member(group.First())};"));

    private static string Member(RecordProperty p) => p switch
    {
        { Type.Shape: Shape.Time } => $".Time(\"{p.Name}\")",
        { Type.Shape: Shape.Any, GoType: { } go } when go.StartsWith("[]") =>
            $".List(\"{p.Name}\", static r => r.{p.Name}?.Value as IReadOnlyList<object?>, FilterTypes.Any)",
        { Type.Shape: Shape.Any, GoType: { } go } when go.StartsWith("map") =>
            $".Map(\"{p.Name}\", static r => r.{p.Name}?.Value as IReadOnlyDictionary<string, object?>, FilterTypes.Any)",
        { Type.Shape: Shape.Any } => $".Add(\"{p.Name}\", static r => r.{p.Name}?.Value, FilterTypes.Any)",
        { Type.Shape: Shape.Text, GoType: "*string" } =>
            $".Add(\"{p.Name}\", static r => r.{p.Name}, FilterTypes.Pointer(FilterTypes.String))",
        { Type.Shape: Shape.Text } => $".String(\"{p.Name}\", static r => r.{p.Name})",
        { Type.Shape: Shape.Record } => $".Struct(\"{p.Name}\", static r => r.{p.Name}, {TypeOf(p.Type, p.GoType)})",
        { Type: { Shape: Shape.List }, GoType: not null } => $".Add(\"{p.Name}\", static r => r.{p.Name}, {TypeOf(p.Type, p.GoType)})",
        { Type: { Shape: Shape.List, Element: { } element } } => $".List(\"{p.Name}\", static r => r.{p.Name}, {ElementOf(element)})",
        { Type: { Shape: Shape.Map, Element: { } value } } => $".Map(\"{p.Name}\", static r => r.{p.Name}, {ElementOf(value)})",
        { Type: { IsNullable: true, Shape: not Shape.Bytes } } =>
            $".Add(\"{p.Name}\", static r => r.{p.Name}, FilterTypes.OptionalValue({TypeOf(p.Type, p.GoType)}))",
        _ => $".Add(\"{p.Name}\", static r => r.{p.Name}, {TypeOf(p.Type, p.GoType)})",
    };

    private static string ElementOf(PropertyType type) =>
        type is { Shape: Shape.Record, IsHeldByValue: false } ? $"FilterTypes.Pointer({TypeOf(type, null)})" : TypeOf(type, null);

    // Signed numbers always have one of Go's built-in types.
    private static string TypeOf(PropertyType type, string? goType) =>
        goType is null || type.Shape == Shape.Signed
            ? PlainTypeOf(type, goType)
            : $"FilterTypes.Named(\"{goType}\", {PlainTypeOf(type, null)})";

    private static string PlainTypeOf(PropertyType type, string? goType) => type.Shape switch
    {
        Shape.Text => "FilterTypes.String",
        Shape.Bool => "FilterTypes.Bool",
        Shape.Float => "FilterTypes.Float64",
        Shape.Bytes => "FilterTypes.Bytes",
        Shape.Any => "FilterTypes.Any",
        Shape.Signed => goType switch
        {
            "time.Duration" => "FilterTypes.Duration",
            "int64" => "FilterTypes.Int64",
            _ => type.Name == "int" ? "FilterTypes.Int32" : "FilterTypes.Int",
        },
        Shape.Unsigned => type.Name switch
        {
            "byte" => "FilterTypes.UInt8",
            "ushort" => "FilterTypes.UInt16",
            "uint" => "FilterTypes.UInt32",
            _ => "FilterTypes.UInt64",
        },
        Shape.List => $"FilterTypes.List({ElementOf(type.Element!)})",
        Shape.Map => $"FilterTypes.Map({ElementOf(type.Element!)})",
        _ => $"{type.Name}FilterType.In(v)",
    };
}
