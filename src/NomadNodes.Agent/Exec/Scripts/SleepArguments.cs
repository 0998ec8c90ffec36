using System.Globalization;
using NomadNodes.Simulation;

namespace NomadNodes.Cli.Exec;

/// <summary>Reads the arguments of <c>sleep</c>: numbers with an optional unit, which add up.</summary>
internal static class SleepArguments
{
    /// <summary>Returns null for what is left to the system's <c>sleep</c>: an option, an error, or a sleep without an end.</summary>
    public static TimeSpan? Parse(string[] arguments)
    {
        var operands = arguments is ["--", .. var rest] ? rest : arguments;
        double? seconds = 0;
        foreach (var operand in operands)
        {
            seconds += SecondsOf(operand);
        }

        return operands.Length > 0 && seconds <= ClockDriver.Longest.TotalSeconds ? TimeSpan.FromSeconds(seconds.Value) : null;
    }

    private static double? SecondsOf(string operand)
    {
        var (number, unit) = operand switch
        {
            [.. var start, 's'] => (start, 1),
            [.. var start, 'm'] => (start, TimeSpan.SecondsPerMinute),
            [.. var start, 'h'] => (start, TimeSpan.SecondsPerHour),
            [.. var start, 'd'] => (start, TimeSpan.SecondsPerDay),
            _ => (operand, 1),
        };
        var isNumber = double.TryParse(number, NumberStyles.Float, CultureInfo.InvariantCulture, out var value);
        return isNumber && !double.IsNegative(value) ? value * unit : null;
    }
}
