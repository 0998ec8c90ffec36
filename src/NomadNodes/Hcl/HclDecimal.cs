using System.Globalization;
using System.Text.RegularExpressions;

namespace NomadNodes.Hcl;

/// <summary>Converts the numbers of HCL 2 to text. They have more digits than any number type of .NET.</summary>
internal static partial class HclDecimal
{
    /// <summary>Returns the number without an exponent and without needless zeros, or null if it is not a number of HCL 2.</summary>
    public static string? ToText(string literal)
    {
        if (Pattern().Match(literal) is not { Success: true, Groups: var parts })
        {
            return null;
        }

        var digits = parts["whole"].Value + parts["fraction"].Value;
        var point = parts["whole"].Length + (parts["exponent"] is { Success: true } exponent
            ? int.Parse(exponent.ValueSpan, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture)
            : 0);
        digits = point < 0 ? new string('0', -point) + digits : digits.PadRight(point, '0');
        point = Math.Max(point, 0);
        var whole = digits[..point].TrimStart('0').PadLeft(1, '0');
        return $"{parts["sign"].Value}{whole}.{digits[point..].TrimEnd('0')}".TrimEnd('.');
    }

    // The limit of the exponent keeps the text short.
    [GeneratedRegex(@"\A(?<sign>-?)(?<whole>[0-9]+)(\.(?!\z)(?<fraction>[0-9]*))?([eE](?<exponent>[+-]?0*[0-9]{1,3}))?\z")]
    private static partial Regex Pattern();
}
