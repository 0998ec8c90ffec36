using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>The differences between two versions of a job.</summary>
/// <param name="Type">One of <see cref="DiffType"/>. The same applies to the other records in this file.</param>
/// <param name="ID">The ID of the job.</param>
/// <param name="Fields">The fields, sorted by name.</param>
/// <param name="Objects">The blocks that differ.</param>
/// <param name="TaskGroups">The groups of both versions.</param>
internal sealed record JobDiff(
    string Type, string ID, IReadOnlyList<FieldDiff> Fields, IReadOnlyList<ObjectDiff> Objects, IReadOnlyList<TaskGroupDiff> TaskGroups)
    : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginDiff(Type, "ID"u8, ID, Fields, Objects);
        w.ListOrNull("TaskGroups"u8, TaskGroups);
        w.EndObject();
    }
}

internal sealed record TaskGroupDiff(
    string Type, string Name, IReadOnlyList<FieldDiff> Fields, IReadOnlyList<ObjectDiff> Objects, IReadOnlyList<TaskDiff> Tasks)
    : IWireForm
{
    /// <summary>Gets the number of allocations for each kind of change. Null if the difference is not part of a plan.</summary>
    public IReadOnlyDictionary<string, long>? Updates { get; init; }

    public void WriteTo(GoWriter w)
    {
        w.BeginDiff(Type, "Name"u8, Name, Fields, Objects);
        w.ListOrNull("Tasks"u8, Tasks);
        w.Map("Updates"u8, Updates);
        w.EndObject();
    }
}

internal sealed record TaskDiff(string Type, string Name, IReadOnlyList<FieldDiff> Fields, IReadOnlyList<ObjectDiff> Objects) : IWireForm
{
    /// <summary>Gets the effects of the difference in a plan, such as "forces create".</summary>
    public IReadOnlyList<string>? Annotations { get; init; }

    public void WriteTo(GoWriter w)
    {
        w.BeginDiff(Type, "Name"u8, Name, Fields, Objects);
        w.List("Annotations"u8, Annotations);
        w.EndObject();
    }
}

/// <summary>A block that differs. Nomad: it also contains the fields that are equal.</summary>
internal sealed record ObjectDiff(string Type, string Name, IReadOnlyList<FieldDiff> Fields, IReadOnlyList<ObjectDiff> Objects) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginDiff(Type, "Name"u8, Name, Fields, Objects);
        w.EndObject();
    }
}

internal sealed record FieldDiff(string Name, string Old, string New) : IWireForm
{
    public string Type { get; } = (Old, New) switch
    {
        _ when Old == New => DiffType.None,
        ("", _) => DiffType.Added,
        (_, "") => DiffType.Deleted,
        _ => DiffType.Edited,
    };

    /// <inheritdoc cref="TaskDiff.Annotations"/>
    public IReadOnlyList<string>? Annotations { get; init; }

    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("Type"u8, Type);
        w.Member("Name"u8, Name);
        w.Member("Old"u8, Old);
        w.Member("New"u8, New);
        w.List("Annotations"u8, Annotations);
        w.EndObject();
    }
}

internal static class DiffType
{
    public const string None = "None";
    public const string Added = "Added";
    public const string Deleted = "Deleted";
    public const string Edited = "Edited";
}

internal static class DiffWriter
{
    /// <summary>Begins an object with the members that all differences have.</summary>
    public static void BeginDiff(
        this GoWriter w,
        string type,
        ReadOnlySpan<byte> nameMember,
        string name,
        IReadOnlyList<FieldDiff> fields,
        IReadOnlyList<ObjectDiff> objects)
    {
        w.BeginObject();
        w.Member("Type"u8, type);
        w.Member(nameMember, name);
        w.ListOrNull("Fields"u8, fields);
        w.ListOrNull("Objects"u8, objects);
    }

    /// <summary>Nomad: an empty list is null.</summary>
    public static void ListOrNull<T>(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyList<T> values)
        where T : class, IWireForm => w.List(name, values.Count == 0 ? null : values);
}
