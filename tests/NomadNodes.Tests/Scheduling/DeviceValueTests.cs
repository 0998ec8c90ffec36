using NomadNodes.Model;
using NomadNodes.Scheduling;

namespace NomadNodes.Tests.Scheduling;

/// <summary>The expected operators are those with which Nomad 1.9.7 and 1.11.3 place a job.</summary>
public sealed class DeviceValueTests
{
    private static readonly string[] Operands = ["=", "!=", "<", ">", "regexp", "set_contains", "version"];

    private static readonly Dictionary<string, DeviceAttribute> Attributes = new()
    {
        ["memory"] = new() { Int = 16384, Unit = "MiB" },
        ["clock"] = new() { Float = 1.5, Unit = "GHz" },
        ["bandwidth"] = new() { Int = 2000, Unit = "MB/s" },
        ["power"] = new() { Int = 1000, Unit = "W" },
        ["unknown unit"] = new() { Int = 5, Unit = "zz" },
        ["count"] = new() { Int = 10 },
        ["digits"] = new() { String = "10" },
        ["driver"] = new() { String = "1.2.3" },
        ["flag"] = new() { Bool = true },
    };

    [Theory]
    [InlineData("memory", "16 GiB", "=")]
    [InlineData("memory", "16GiB", "=")]
    [InlineData("memory", "1.6e1 GiB", "=")]
    [InlineData("memory", "17 GB", "!= >")]
    [InlineData("memory", "1 TiB", "!= <")]
    [InlineData("memory", "16 gib", "")]
    [InlineData("memory", "16384", "")]
    [InlineData("memory", "1 W", "")]
    [InlineData("clock", "1500 MHz", "=")]
    [InlineData("bandwidth", "2 GB/s", "=")]
    [InlineData("bandwidth", "2 GB", "")]
    [InlineData("power", "1 kW", "=")]
    [InlineData("power", "1000000 mW", "=")]
    [InlineData("unknown unit", "5", "=")]
    [InlineData("count", "10.0", "=")]
    [InlineData("count", "9", "!= >")]
    [InlineData("count", ">= 1", "version")]
    [InlineData("digits", "10", "")]
    [InlineData("digits", "1x", "!= <")]
    [InlineData("driver", "1.2.3", "= regexp set_contains version")]
    [InlineData("flag", "TRUE", "=")]
    [InlineData("flag", "1", "")]
    [InlineData("missing", "1", "!=")]
    public void Holds_ComparesOnlyValuesOfOneKind(string attribute, string literal, string expected)
    {
        var (left, right) = (DeviceValue.Of(Attributes.GetValueOrDefault(attribute)), DeviceValue.Parse(literal));

        var holding = Operands.Where(operand => DeviceValue.Holds(operand, left, right, new OperandCache()));

        Assert.Equal(expected, string.Join(' ', holding));
    }
}
