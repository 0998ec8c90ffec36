using Microsoft.CodeAnalysis;

namespace NomadNodes.Records;

internal enum Shape
{
    Unknown,
    Text,
    Bool,
    Signed,
    Unsigned,
    Float,
    Time,
    Bytes,
    Any,
    Record,
    List,
    Map,
}

/// <summary>The type of a property, with the details that the generated code needs.</summary>
internal sealed class PropertyType
{
    private static readonly SymbolDisplayFormat Qualified =
        SymbolDisplayFormat.FullyQualifiedFormat
            .AddMiscellaneousOptions(SymbolDisplayMiscellaneousOptions.IncludeNullableReferenceTypeModifier);

    public Shape Shape { get; private set; }

    public bool IsNullable { get; private set; }

    /// <summary>Gets the full C# name without the question mark of a nullable type.</summary>
    public string Name { get; private set; } = "";

    public string ShortName => Name.Substring(Name.LastIndexOf('.') + 1);

    /// <summary>Gets whether Go's lists and maps contain the struct itself and not a pointer to it.</summary>
    public bool IsHeldByValue { get; private set; }

    /// <summary>Gets whether the type is a <c>Dictionary</c> and not its read-only interface.</summary>
    public bool IsMutableMap { get; private set; }

    /// <summary>Gets the type of the elements in a list or of the values in a map.</summary>
    public PropertyType? Element { get; private set; }

    public bool ContainsUnknown => Shape == Shape.Unknown || Element?.ContainsUnknown == true;

    public static PropertyType Of(ITypeSymbol type)
    {
        var isNullable = type.NullableAnnotation == NullableAnnotation.Annotated;
        if (type is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } nullable)
        {
            type = nullable.TypeArguments[0];
        }

        var record = type.GetAttributes().FirstOrDefault(a => a.AttributeClass?.Name == "NomadRecordAttribute");
        var shape = ShapeOf(type, isRecord: record is not null);
        return new PropertyType
        {
            IsNullable = isNullable,
            Name = type.WithNullableAnnotation(NullableAnnotation.NotAnnotated).ToDisplayString(Qualified),
            Shape = shape,
            IsHeldByValue = record?.NamedArguments.Any(a => a.Key == "HeldByValue" && a.Value.Value is true) == true,
            IsMutableMap = type.Name == "Dictionary",
            Element = shape is Shape.List or Shape.Map ? Of(((INamedTypeSymbol)type).TypeArguments.Last()) : null,
        };
    }

    private static Shape ShapeOf(ITypeSymbol type, bool isRecord) => type.SpecialType switch
    {
        SpecialType.System_String => Shape.Text,
        SpecialType.System_Boolean => Shape.Bool,
        SpecialType.System_Int64 or SpecialType.System_Int32 => Shape.Signed,
        SpecialType.System_UInt64 or SpecialType.System_UInt32 or SpecialType.System_UInt16 or SpecialType.System_Byte => Shape.Unsigned,
        SpecialType.System_Double => Shape.Float,
        _ when isRecord => Shape.Record,
        _ when type is IArrayTypeSymbol { ElementType.SpecialType: SpecialType.System_Byte } => Shape.Bytes,
        _ => type.Name switch
        {
            "Timestamp" => Shape.Time,
            "AnyValue" => Shape.Any,
            "IReadOnlyList" => Shape.List,
            "IReadOnlyDictionary" or "Dictionary" => Shape.Map,
            _ => Shape.Unknown,
        },
    };
}
