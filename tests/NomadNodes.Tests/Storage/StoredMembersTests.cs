using System.Globalization;
using System.Text.Json.Serialization.Metadata;
using NomadNodes.Model;
using NomadNodes.State;
using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Storage;

/// <summary>A server drops the members that it does not know from each record that it writes. Only a higher version keeps it out.</summary>
public sealed class StoredMembersTests
{
    private const int FirstListedVersion = 6;

    private static readonly string ReleasedFolder = Repository.PathOf("tests", "released", "stored-members");

    private static readonly Dictionary<Type, string> Tables = typeof(Schemas).GetFields()
        .Where(field => field.FieldType.IsAssignableTo(typeof(ITableSchema)))
        .ToDictionary(field => field.FieldType.GenericTypeArguments[1], field => ((ITableSchema)field.GetValue(null)!).StorageName);

    private static readonly List<string> Members =
        [.. Tables.SelectMany(table => Describe(table.Value, table.Key, [])).Order(StringComparer.Ordinal)];

    [Fact]
    public void List_HasTheMembersOfAllTables()
    {
        var list = Repository.PathOf("tests", "NomadNodes.Tests", "Storage", "stored-members.txt");
        if (Environment.GetEnvironmentVariable("RENEW_STORED_MEMBERS") == "1")
        {
            File.WriteAllText(list, string.Join('\n', Members) + "\n");
        }

        Assert.Equal(StateTables.All.Order(), Tables.Values.Order());
        AssertNone(Changes(File.ReadAllLines(list)), "The stored members have changed. Run build/renew.sh.");
    }

    [Fact]
    public void ReleasedVersion_KeepsItsMembers()
    {
        foreach (var (version, released) in Released())
        {
            AssertNone(released.Select(PathOf).Except(Members.Select(PathOf)), $"Members that version {version} has stored are gone.");
            AssertNone(
                version == SchemaUpgrade.Version ? Changes(released) : [],
                $"Version {version} is released. Other members need a higher one: CONTRIBUTING-recipes.md says how to add a migration.");
        }
    }

    [Fact]
    public void EarlierVersions_AreListedAsReleased() => AssertNone(
        Enumerable.Range(FirstListedVersion, SchemaUpgrade.Version - FirstListedVersion).Except(Released().Keys).Select(one => $"{one}"),
        $"{ReleasedFolder} lacks these versions. A version that is not released can get more members, and needs no successor.");

    private static Dictionary<int, string[]> Released() => Directory.GetFiles(ReleasedFolder, "*.txt")
        .ToDictionary(file => int.Parse(Path.GetFileNameWithoutExtension(file), CultureInfo.InvariantCulture), File.ReadAllLines);

    private static IEnumerable<string> Changes(string[] listed) =>
        Members.Except(listed).Select(line => $"+ {line}").Concat(listed.Except(Members).Select(line => $"- {line}"));

    private static string PathOf(string line) => line.Split(' ')[0];

    private static void AssertNone(IEnumerable<string> findings, string message)
    {
        var text = string.Join('\n', findings);
        Assert.True(text.Length == 0, $"{message}\n{text}");
    }

    /// <summary>Lists what the serializer writes, by paths, so that a class can be renamed.</summary>
    /// <param name="path">The place in the document.</param>
    /// <param name="declared">The type of the value there.</param>
    /// <param name="outer">The objects around the value, with their paths.</param>
    private static IEnumerable<string> Describe(string path, Type declared, Dictionary<Type, string> outer)
    {
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        if (outer.Count > 0 && (outer.TryGetValue(type, out var same) || Tables.TryGetValue(type, out same)))
        {
            return [$"{path} as {same}"];
        }

        if (type == typeof(IReadOnlyDictionary<string, string>))
        {
            // Its converter hides the type of the values.
            return Describe(path + "{}", typeof(string), outer);
        }

        var info = ModelJson.Default.GetTypeInfo(type)!;
        return info.Kind switch
        {
            JsonTypeInfoKind.Object => info.Properties
                .Where(member => member.Get is not null)
                .SelectMany(member => Describe($"{path}.{member.Name}", member.PropertyType, new(outer) { [type] = path }))
                .DefaultIfEmpty($"{path} Object"),
            JsonTypeInfoKind.Enumerable => Describe(path + "[]", info.ElementType!, outer),
            JsonTypeInfoKind.Dictionary => Describe(path + "{}", info.ElementType!, outer),
            _ => [$"{path} {type.Name}"],
        };
    }
}
