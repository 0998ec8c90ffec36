using Microsoft.CodeAnalysis;

namespace NomadNodes.Records;

internal sealed class RecordProperty
{
    private readonly IPropertySymbol _property;

    public RecordProperty(IPropertySymbol property)
    {
        _property = property;
        var jsonOnly = Find("JsonOnlyAttribute");
        IsJsonOnly = jsonOnly is not null;
        IsStored = !IsJsonOnly
            && !property.IsStatic
            && property.DeclaredAccessibility == Accessibility.Public
            && property.SetMethod is not null;
        JsonName = jsonOnly?.ConstructorArguments.FirstOrDefault().Value as string ?? property.Name;
        OmitEmpty = Find("OmitEmptyAttribute") is not null;
        KeepsEmptyIn = Find("OmitEmptyAttribute")?.NamedArguments.FirstOrDefault().Value.Value as string;
        IsOptionalInRequest = Find("OptionalInRequestAttribute") is not null;
        IsIgnoredInRequest = Find("IgnoredInRequestAttribute") is not null;
        IsInFilters = Find("NotInFiltersAttribute") is null;
        ResponseOrder = Find("ResponseOrderAttribute")?.ConstructorArguments[0].Value as int? ?? 0;
        GoType = Find("GoTypeAttribute")?.ConstructorArguments[0].Value as string;
        var converter = (Find("JsonConverterAttribute")?.ConstructorArguments[0].Value as INamedTypeSymbol)?.Name;
        IsStatus = converter == "StatusConverter";
        IsSentBlock = converter == "SentBlockConverter";
        IsInStoredForm = (IsStored && Find("JsonIgnoreAttribute") is null) || Find("JsonIncludeAttribute") is not null;
        IsShared = Find("SharedWhenLoadedAttribute") is not null;
        EmbeddedIn = Find("EmbeddedInAttribute")?.ConstructorArguments[0].Value as string;
        Type = PropertyType.Of(property.Type);
    }

    public string Name => _property.Name;

    public string JsonName { get; }

    public bool IsJsonOnly { get; }

    public bool IsStored { get; }

    /// <summary>Gets whether the stored JSON contains the property.</summary>
    public bool IsInStoredForm { get; }

    /// <summary>Gets whether the stored value can have fields of the wrong type, which a reader leaves out.</summary>
    public bool IsSentBlock { get; }

    /// <summary>Gets whether the value is one of Nomad's statuses.</summary>
    public bool IsStatus { get; }

    /// <summary>Gets whether records that are loaded have equal values in common.</summary>
    public bool IsShared { get; }

    public bool OmitEmpty { get; }

    /// <summary>Gets the name of the rule under which an empty value is not left out, or null.</summary>
    public string? KeepsEmptyIn { get; }

    public bool IsOptionalInRequest { get; }

    public bool IsIgnoredInRequest { get; }

    public bool IsInFilters { get; }

    public bool IsOnlyInOlderVersions => Find("UntilAttribute") is not null;

    public int ResponseOrder { get; }

    public string? GoType { get; }

    /// <summary>Gets the name of the embedded Go struct that declares the property, or null.</summary>
    public string? EmbeddedIn { get; }

    public PropertyType Type { get; }

    public Location? Location => _property.Locations.FirstOrDefault();

    public static List<RecordProperty> AllOf(INamedTypeSymbol type) =>
        type.GetMembers().OfType<IPropertySymbol>().Where(p => !p.IsImplicitlyDeclared && !p.IsIndexer)
            .Select(p => new RecordProperty(p))
            .ToList();

    /// <summary>Makes a statement depend on whether a version has the property.</summary>
    /// <param name="version">The expression of the version.</param>
    public string IfExistsIn(string version, string statement)
    {
        var conditions = Condition("Since").Concat(Condition("Until")).ToList();
        return conditions.Count == 0 ? statement : $"if ({string.Join(" && ", conditions)}) {{ {statement} }}";

        IEnumerable<string> Condition(string name) =>
            Find(name + "Attribute") is { } limit ? [$"{version}.Is{name}((ApiVersion){limit.ConstructorArguments[0].Value})"] : [];
    }

    private AttributeData? Find(string name) => _property.GetAttributes().FirstOrDefault(a => a.AttributeClass?.Name == name);
}
