using System.Text;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Emulator;

public sealed class DocumentJobTests
{
    [Theory]
    [InlineData("Migrate", "MaxParalel", "MaxParallel")]
    [InlineData("Reschedule", "Atempts", "Attempts")]
    public void MisspelledField_InADefaultForTheGroups_CausesAWarning(string block, string wrong, string right)
    {
        Assert.Equal(
            [$"Jobs[0].{block}.{wrong}: is not a known field and was ignored. Did you mean {right}?"],
            Read($$""" "{{block}}": {"{{wrong}}": 3} """).Warnings);
        Assert.Empty(Read($$""" "{{block}}": {"{{right}}": 3} """).Warnings);
    }

    [Fact]
    public void WrongType_InAService_IsAnError() => Assert.Matches(
        @"^Jobs\[0\].*Services.*Tags",
        Assert.Single(Read(""" "TaskGroups": [{"Name": "g", "Services": [{"Name": "s", "Tags": 7}]}] """)));

    private static DocumentErrors Read(string fields)
    {
        DocumentErrors errors = [];
        StateDocumentReader.Read(Encoding.UTF8.GetBytes($$"""{"Jobs": [{"ID": "web", {{fields}} }]}"""), JobLimits.Default, errors);
        return errors;
    }
}
