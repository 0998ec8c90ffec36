using Microsoft.CodeAnalysis;

namespace NomadNodes.Records;

/// <summary>A record and its attributes, with the details that the generated code needs.</summary>
internal sealed class RecordDeclaration
{
    public RecordDeclaration(INamedTypeSymbol type, AttributeData attribute)
    {
        Name = type.Name;
        Namespace = type.ContainingNamespace.ToDisplayString();
        GoName = (string)attribute.ConstructorArguments[0].Value!;
        RequestGoName = type.GetAttributes().FirstOrDefault(a =>
            a.AttributeClass?.Name == "RequestTypeAttribute")?.ConstructorArguments[0].Value as string;
        EscapesHtml = attribute.NamedArguments.Any(a => a.Key == "EscapesHtml" && a.Value.Value is true);
        HasOwnWriter = type.GetMembers("WriteTo").Length > 0;

        var properties = RecordProperty.AllOf(type);
        Stored = properties.Where(p => p.IsStored).ToList();
        InStoredForm = properties.Where(p => p.IsInStoredForm).ToList();
        Written = InJsonOrder(properties);
        if (attribute.NamedArguments.Any(a => a.Key == "AlphabeticalJson" && a.Value.Value is true))
        {
            Written.Sort((a, b) => string.CompareOrdinal(a.JsonName, b.JsonName));
        }
    }

    public string Name { get; }

    public string Namespace { get; }

    public string FullName => $"global::{Namespace}.{Name}";

    /// <summary>Gets Nomad's name of the type, which appears in error texts of filters.</summary>
    public string GoName { get; }

    /// <summary>Gets Nomad's name of the type in request bodies, or null if clients do not send the record.</summary>
    public string? RequestGoName { get; }

    /// <summary>Gets whether the record has its own method that writes its JSON.</summary>
    public bool HasOwnWriter { get; }

    public bool EscapesHtml { get; }

    public List<RecordProperty> Stored { get; }

    /// <summary>Gets the properties of the stored JSON.</summary>
    public List<RecordProperty> InStoredForm { get; }

    public List<RecordProperty> Written { get; }

    // A [JsonOnly] property replaces the stored property with the same name. Without one, it follows the property that is declared before
    // it.
    private static List<RecordProperty> InJsonOrder(List<RecordProperty> properties)
    {
        var jsonOnly = properties.Where(p => p.IsJsonOnly).ToList();
        var written = properties.Where(p => p.IsStored).Select(p => jsonOnly.Find(j => j.JsonName == p.JsonName) ?? p).ToList();
        foreach (var added in jsonOnly.Except(written).ToList())
        {
            var before = properties.TakeWhile(p => p != added).LastOrDefault(written.Contains);
            written.Insert(before is null ? 0 : written.IndexOf(before) + 1, added);
        }

        return written.OrderBy(p => p.ResponseOrder).ToList();
    }
}
