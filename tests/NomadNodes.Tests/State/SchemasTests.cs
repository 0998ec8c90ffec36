using NomadNodes.Model;
using NomadNodes.State;
using NomadNodes.Storage;

namespace NomadNodes.Tests.State;

public sealed class SchemasTests
{
    [Fact]
    public void All_HasEachTableOnce_InTheOrderOfStateTable() =>
        Assert.Equal(Enum.GetValues<StateTable>(), Schemas.All.Select(schema => schema.Table));

    [Fact]
    public void StorageNames_AreThoseOfTheStorage() =>
        Assert.Equal(StateTables.All.Order(), Schemas.All.Select(schema => schema.StorageName).Order());

    [Fact]
    public void ExportedState_HasEveryTable_ExceptOneTimeTokens()
    {
        var exported = typeof(StateDocument).GetProperties().Concat(typeof(StateAcl).GetProperties())
            .Select(member => member.PropertyType.GenericTypeArguments.FirstOrDefault() ?? member.PropertyType);

        Assert.Equal([typeof(OneTimeToken)], Schemas.All.Select(schema => schema.GetType().GenericTypeArguments[1]).Except(exported));
    }
}
