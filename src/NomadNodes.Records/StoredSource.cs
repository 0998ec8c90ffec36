namespace NomadNodes.Records;

/// <summary>Generates the methods that read and write a record in its stored form.</summary>
internal static class StoredSource
{
    // The initializers run in the order of the declaration, which is the order of the members in the stored form.
    public static string Of(RecordDeclaration record) => $$"""

                internal static {{record.Name}}? ReadStored(ref StoredReader r)
                {
                    if (!r.BeginObject())
                    {
                        return null;
                    }

                    var record = new {{record.Name}}
                    {
        {{RecordSource.Lines(record.Stored.Where(p => p.IsInStoredForm).Select(p => $"    {p.Name} = r.Is(\"\\\"{p.Name}\\\":\"u8) ? {(p.IsShared ? $"r.Shared({Reader(p.Type)})" : Value(p.Type, p.IsStatus))} : default,"))}}
                    };
                    r.EndObject();
                    return record;
                }

                internal static void WriteStored(StoredWriter w, {{record.Name}}? record)
                {
                    if (record is null)
                    {
                        w.Null();
                        return;
                    }

                    w.BeginObject();
        {{RecordSource.Lines(record.InStoredForm.Select(WriteMember))}}
                    w.EndObject();
                }
        """;

    private static string WriteMember(RecordProperty property)
    {
        var value = $"record.{property.Name}";
        var put = property.IsShared ? $"w.PutShared({value}, {Writer(property.Type)})" : Write(property.Type, value);
        var write = $"w.Name(\"\\\"{property.Name}\\\":\"u8); {put};";
        return property.IsStoredIfSet ? $"    if ({value} is not null) {{ {write} }}" : $"    {write}";
    }

    private static string Write(PropertyType type, string value) => type.Shape switch
    {
        Shape.Signed => $"w.Put((long?){value})",
        Shape.Unsigned => $"w.Put((ulong?){value})",
        Shape.Record => $"{type.Name}.WriteStored(w, {value})",
        Shape.List => $"w.PutList({value}, {Writer(type.Element!)})",
        Shape.Map => $"w.PutMap({value}, {Writer(type.Element!)})",
        _ => $"w.Put({value})",
    };

    private static string Writer(PropertyType type) =>
        type.Shape == Shape.Record ? $"{type.Name}.WriteStored" : $"static (w, value) => {Write(type, "value")}";

    private static string Value(PropertyType type, bool isStatus = false) => type.Shape switch
    {
        Shape.Text => isStatus ? "r.Status()" : "r.Text()",
        Shape.Bool => $"r.{Optional(type)}Bool()",
        Shape.Signed =>
            type.Name == "int" ? $"({NameOf(type)})r.{Optional(type)}Signed(int.MinValue, int.MaxValue)" : $"r.{Optional(type)}Signed()",
        Shape.Unsigned =>
            type.Name == "ulong" ? $"r.{Optional(type)}Unsigned()" : $"({NameOf(type)})r.{Optional(type)}Unsigned({type.Name}.MaxValue)",
        Shape.Float => $"r.{Optional(type)}Float()",
        Shape.Time => "r.Time()",
        Shape.Bytes => "r.Bytes()",
        Shape.Any => "r.Any()",
        Shape.Record => $"{type.Name}.ReadStored(ref r)",
        Shape.List => $"r.List<{type.Element!.Name}>({Reader(type.Element)})",
        Shape.Map when type.Element!.Shape == Shape.Text => "r.TextMap()",
        _ => $"r.Map<{type.Element!.Name}>({Reader(type.Element)})",
    };

    private static string Reader(PropertyType type) =>
        type.Shape == Shape.Record ? $"{type.Name}.ReadStored" : $"static (ref StoredReader r) => {Value(type)}";

    private static string Optional(PropertyType type) => type.IsNullable ? "Optional" : "";

    private static string NameOf(PropertyType type) => type.IsNullable ? type.Name + "?" : type.Name;
}
