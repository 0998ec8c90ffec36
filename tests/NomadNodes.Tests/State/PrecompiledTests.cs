using NomadNodes.State;

namespace NomadNodes.Tests.State;

public sealed class PrecompiledTests
{
    [Fact]
    public void Types_HaveTheKeysOfAllTablesAndIndexes()
    {
        var named = Precompiled.Types().SelectMany(types => types).Where(type => !type.IsNested).Select(type => type.GenericTypeArguments[0]);

        Assert.Equal(Schemas.All.SelectMany(KeysOf).ToHashSet(), named.ToHashSet());
    }

    private static IEnumerable<Type> KeysOf(ITableSchema schema)
    {
        var indexes = (IEnumerable<object>)schema.GetType().GetProperty(nameof(Schemas.Nodes.SecondaryIndexes))!.GetValue(schema)!;
        return indexes
            .Select(index => typeof(SecondaryKey<,>).MakeGenericType(index.GetType().GenericTypeArguments[..2]))
            .Append(schema.GetType().GenericTypeArguments[0]);
    }
}
