namespace NomadNodes.Model;

/// <summary>
/// Marks a record of Nomad. Its JSON writer, stored reader, filter type and request class are generated from its properties
/// (src/NomadNodes.Records).
/// </summary>
/// <param name="goName">The name of the Go type in error texts.</param>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class NomadRecordAttribute(string goName) : Attribute
{
    public string GoName { get; } = goName;

    /// <summary>Gets whether the JSON members are in alphabetical order and not in the order of the declaration.</summary>
    public bool AlphabeticalJson { get; init; }

    /// <summary>Gets whether JSON escapes <c>&lt; &gt; &amp;</c>. Nomad: this applies to records that encoding/json writes.</summary>
    public bool EscapesHtml { get; init; }

    /// <summary>Gets whether Go's lists and maps contain the struct itself and not a pointer to it.</summary>
    public bool HeldByValue { get; init; }
}

/// <summary>Marks a record that Nomad does not have. Only the reader of its stored form is generated.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class StoredRecordAttribute : Attribute;

/// <summary>
/// Marks a record that clients can also send. A class for requests is generated. Its partial method <c>AddMembers</c> adds members that
/// only requests have.
/// </summary>
/// <param name="goName">
/// The name of the Go type in error texts. Nomad: some records are embedded in an anonymous struct, so that a duration can be a text or a
/// number: <c>struct { TTL interface {}; *structs.Alias }</c>. The members of that struct replace those of the record.
/// </param>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class RequestTypeAttribute(string goName) : Attribute
{
    public string GoName { get; } = goName;
}

/// <summary>
/// Specifies the Go type if it does not follow from the C# type, such as <c>int64</c>, <c>time.Duration</c> or <c>[]*structs.Service</c>.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class GoTypeAttribute(string name) : Attribute
{
    public string Name { get; } = name;
}

/// <summary>
/// Marks a property that belongs to an embedded Go struct. It is a normal member in JSON, but is below the name of the struct in filters.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class EmbeddedInAttribute(string goName) : Attribute
{
    public string GoName { get; } = goName;
}

/// <summary>Marks a property that clients can leave out or set to null. It then has its default value.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class OptionalInRequestAttribute : Attribute;

/// <summary>Marks a property that JSON does not contain if it is empty.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class OmitEmptyAttribute : Attribute
{
    /// <summary>Gets the name of the one of <see cref="VersionRules"/> under which JSON always contains the property.</summary>
    public string? Unless { get; init; }
}

/// <summary>
/// Marks a property that many records have the same value of. When they are loaded, equal values become one object
/// (<see cref="SharedValues"/>).
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class SharedWhenLoadedAttribute : Attribute;

/// <summary>
/// Marks a property that is part of the JSON but is not stored. If it has the name of a stored property, it replaces that property in JSON.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class JsonOnlyAttribute(string? name = null) : Attribute
{
    public string? Name { get; } = name;
}

/// <summary>
/// Marks the short form of a record in lists. Its JSON writer and its schema follow from its properties. A stub is a struct that reads
/// from the record, so writing it allocates nothing.
/// </summary>
[AttributeUsage(AttributeTargets.Struct)]
internal sealed class NomadStubAttribute : Attribute;

/// <summary>
/// Moves a member before (negative) or after (positive) the others in responses. The stored form keeps the order of the declaration.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class ResponseOrderAttribute(int order) : Attribute
{
    public int Order { get; } = order;
}

/// <summary>Marks a property that filters cannot use.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class NotInFiltersAttribute : Attribute;

/// <summary>
/// Marks a property that the server sets. In a request, its type is checked and its value is ignored, so that a client can send a response
/// back.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class IgnoredInRequestAttribute : Attribute;
