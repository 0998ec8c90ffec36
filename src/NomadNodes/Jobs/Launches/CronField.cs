using System.Collections;
using System.Globalization;

namespace NomadNodes.Jobs;

/// <summary>One field of a cron expression: a list of values, ranges and steps.</summary>
internal sealed class CronField
{
    private static readonly string[] Months =
        ["", "january", "february", "march", "april", "may", "june", "july", "august", "september", "october", "november", "december"];

    private static readonly string[] Weekdays = ["sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday"];

    private readonly string _name;
    private readonly int _min;
    private readonly int _max;
    private readonly BitArray _values;
    private readonly List<string> _special = [];

    public CronField(string name, int min, int max, string text)
    {
        _name = name;
        _min = min;
        _max = max;
        _values = new BitArray(max - min + 1);
        var items = text.Split(',', StringSplitOptions.RemoveEmptyEntries);
        if (items.Length == 0)
        {
            Error = $"{name} field: missing directive";
        }

        foreach (var item in items)
        {
            Error ??= Read(item, item.ToLowerInvariant());
        }
    }

    /// <summary>Gets Nomad's error text for the first item that is not valid, or null.</summary>
    public string? Error { get; }

    /// <summary>Gets whether the field matches every value. Nomad: <c>*/1</c> does not count as a wildcard.</summary>
    public bool IsWildcard { get; private set; }

    /// <summary>
    /// Gets the items that depend on the month. For days of the month, these are <c>l</c>, <c>lw</c> and <c>15w</c>. For days of the week,
    /// these are <c>5l</c> and <c>5#2</c>, with the day as a number.
    /// </summary>
    public IReadOnlyList<string> Special => _special;

    private bool IsOfWeek => _max == 6;

    public bool Has(int value) => _values[value - _min];

    private string? Read(string item, string lower)
    {
        if (lower is "*" or "?")
        {
            IsWildcard = true;
            _values.SetAll(true);
            return null;
        }

        if (IsSpecial(lower))
        {
            return null;
        }

        var slash = lower.IndexOf('/');
        var range = slash < 0 ? lower : lower[..slash];
        var dash = range.IndexOf('-');
        var isOpen = range == "*" && slash > 0;
        var first = isOpen ? _min : ValueOf(dash < 0 ? range : range[..dash]);
        var last = isOpen || (dash < 0 && slash > 0) ? _max : dash < 0 ? first : ValueOf(range[(dash + 1)..]);
        if (first is null
            || last is null
            || (slash > 0 && (slash == lower.Length - 1 || lower.AsSpan(slash + 1).ContainsAnyExceptInRange('0', '9'))))
        {
            return $"syntax error in {_name} field: '{item}'";
        }

        var step = 1;
        if (slash > 0
            && (!int.TryParse(lower.AsSpan(slash + 1), NumberStyles.None, CultureInfo.InvariantCulture, out step)
                || step < 1
                || step > _max))
        {
            return $"invalid interval {lower}";
        }

        Add(first.Value, last.Value, step, isRange: dash > 0);
        return null;
    }

    // Sunday is 0 or 7. At the end of a range it is 7 (fri-sun), and at the beginning it is 0 (7-2).
    private void Add(int first, int last, int step, bool isRange)
    {
        if (IsOfWeek && isRange)
        {
            last = last == 0 && first > 0 ? 7 : last;
            first = first == 7 && last < 7 ? 0 : first;
        }

        for (var value = first; value <= last; value += step)
        {
            _values[IsOfWeek ? value % 7 : value - _min] = true;
        }
    }

    private bool IsSpecial(string item)
    {
        string? special = null;
        if (_name == "day-of-month")
        {
            special = item is "l" or "lw" || (item.EndsWith('w') && ValueOf(item[..^1]) is not null) ? item : null;
        }
        else if (IsOfWeek)
        {
            var end = item.EndsWith('l') ? item.Length - 1
                : item.Length > 2 && item[^2] == '#' && item[^1] is >= '1' and <= '5' ? item.Length - 2 : 0;
            special = ValueOf(item[..end]) is { } day ? string.Create(CultureInfo.InvariantCulture, $"{day % 7}{item[end..]}") : null;
        }

        if (special is not null)
        {
            _special.Add(special);
        }

        return special is not null;
    }

    private int? ValueOf(string text)
    {
        var digits = _max > 99 ? 4 : 2;
        if (text.Length > 0 && text.Length <= digits && int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            return number >= _min && number <= (IsOfWeek ? 7 : _max) ? number : null;
        }

        var names = IsOfWeek ? Weekdays : _max == 12 ? Months : [];
        var index = text.Length < 3
            ? -1
            : Array.FindIndex(names, name => name == text || (text.Length == 3 && name.StartsWith(text, StringComparison.Ordinal)));
        return index < 0 ? null : index;
    }
}
