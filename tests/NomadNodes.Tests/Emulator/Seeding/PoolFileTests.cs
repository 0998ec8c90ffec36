using System.Text;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Emulator;

/// <summary>The values are those that <c>nomad node pool apply</c> 1.11.3 sends.</summary>
public sealed class PoolFileTests
{
    [Theory]
    [InlineData("\"a $${b} %%{c}\"", "a ${b} %{c}")]
    [InlineData("\"$$${b} %%%{b}\"", "$${b} %%{b}")]
    [InlineData("\"$$ %% $ % $a\"", "$$ %% $ % $a")]
    [InlineData("\"$${a\"", "${a")]
    [InlineData("\"$${a\\n} \\\"x\\\"\"", "${a\n} \"x\"")]
    [InlineData("\"\\u0024{a}\\U0001F600\\t😀\"", "${a}😀\t😀")]
    [InlineData("1e3", "1000")]
    [InlineData("1.E+3", "1000")]
    [InlineData("1e-3", "0.001")]
    [InlineData("-1.50", "-1.5")]
    [InlineData("010", "10")]
    [InlineData("-0.0", "-0")]
    [InlineData("123456789012345678901234567890.5", "123456789012345678901234567890.5")]
    [InlineData("true", "true")]
    [InlineData("<<E_1\na $${b} \\n %%{\nE_1", "a ${b} \\n %{\n")]
    [InlineData("<<E\n  a\n  E", "  a\n")]
    [InlineData("<<E\r\na\r\nE\r", "a\r\n")]
    [InlineData("<<-E\n    a\n      b\n \n    c\n  E", "a\n  b\n \nc\n")]
    public void Value_IsConverted(string value, string text)
    {
        var pool = Read($"description = {value}\nmeta {{\ntrue = {value}\n}}");

        Assert.Equal((text, text), (pool.Description, pool.Meta!["true"]));
    }

    [Theory]
    [InlineData("\"1\"", true)]
    [InlineData("\"false\"", false)]
    [InlineData("null", null)]
    public void Switch_IsConverted(string value, bool? expected) => Assert.Equal(
        expected,
        Read($"scheduler_config {{ memory_oversubscription_enabled = {value} }}").SchedulerConfiguration!.MemoryOversubscriptionEnabled);

    [Fact]
    public void Duration_CanBeNanoseconds() => Assert.Equal(5_000, Read("node_identity_ttl = 5e3").NodeIdentityTTL);

    [Theory]
    [InlineData("description = \"${var.x}\"", "At 2:16: ${ begins a variable or an expression. Write $${ for the characters ${.")]
    [InlineData("description = <<E\n${var.x}\nE", "At 3:1: ${ begins a variable")]
    [InlineData("description = \"%{ if true }a%{ endif }\"", "Write %%{ for the characters %{.")]
    [InlineData("description = 1 + 2", "Values must be literals")]
    [InlineData("description = var.x", "description (line 2): is a variable, or a string without quotes.")]
    [InlineData("description = null", "description (line 2): is null.")]
    [InlineData("description = \"C:\\apps\"", "Write \\\\ for the backslash itself.")]
    [InlineData("description = \"\\ud800\"", "a backslash begins one of")]
    [InlineData("description = \"a", "literal not terminated")]
    [InlineData("description = <<E\na", "heredoc not terminated")]
    [InlineData("description = <E\nE", "invalid heredoc anchor")]
    [InlineData("description = 0x10", "is not a valid number")]
    [InlineData("description = .5", "is not a valid number")]
    [InlineData("description = 1.", "is not a valid number")]
    [InlineData("description = 1e99999999999", "is not a valid number")]
    [InlineData("scheduler_config { memory_oversubscription_enabled = 1 }", "Use true or false.")]
    public void OtherValue_IsAnError(string body, string error)
    {
        DocumentErrors errors = [];

        Assert.Null(StateDocumentReader.Read(FileOf(body), JobLimits.Default, errors));

        Assert.Contains(error, Assert.Single(errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("meta {\napi_token \"hush\"\n}")]
    [InlineData("meta {\npassword = 7hush\n}")]
    [InlineData("meta {\npassword = hush hush\n}")]
    [InlineData("meta {\npassword: hush\n}")]
    [InlineData("description = 7hush\nmeta {\n}")]
    public void Error_QuotesNoValue(string body)
    {
        DocumentErrors errors = [];

        Assert.Null(StateDocumentReader.Read(FileOf(body), JobLimits.Default, errors));

        Assert.DoesNotContain("hush", Assert.Single(errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("job \"web\" {\n}")]
    [InlineData("# Ours.\ndatacenter \"east\" {\n}\nnode_pool \"spare\" {\n}")]
    [InlineData("namespace \"team\" {\n}")]
    [InlineData("/* Ours. */ <html>")]
    public void OtherText_GetsTheFormsOfASeed(string text)
    {
        DocumentErrors errors = [];

        Assert.Null(StateDocumentReader.Read(Encoding.UTF8.GetBytes(text), JobLimits.Default, errors));

        Assert.Matches(@"^The body is not valid JSON \(.*\)\. A seed is .* node_pool .* nomad job run -output", Assert.Single(errors));
    }

    private static byte[] FileOf(string body) => Encoding.UTF8.GetBytes($"node_pool \"p\" {{\n{body}\n}}\n");

    private static NodePool Read(string body)
    {
        DocumentErrors errors = [];
        var seed = StateDocumentReader.Read(FileOf(body), JobLimits.Default, errors);
        Assert.Empty(errors);
        return Assert.Single(seed!.NodePools!);
    }
}
