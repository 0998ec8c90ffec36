using System.Collections.Concurrent;
using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Filtering.Description;
using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>A filter as an older version evaluates it: with its language, its members and its errors.</summary>
internal sealed class OlderFilter<T>(FilterPredicate<T> predicate, ApiVersion version, Func<T, ApiVersion, T>? view)
{
    private static readonly ConcurrentDictionary<ApiVersion, FilterType<T>> Types = new();

    public static Outcome<OlderFilter<T>> Create(
        string text, ApiVersion version, Func<ApiVersion, FilterType<T>> typeIn, Func<T, ApiVersion, T>? view, CancellationToken aborted)
    {
        var dialect = (version.Has(VersionRules.FilterHasNoIsNil) ? FilterDialect.WithoutIsNil : FilterDialect.None)
            | (version.Has(VersionRules.NamedGroupsNeedP) ? FilterDialect.WithoutShortNamedGroups : FilterDialect.None);
        return Filter.TryParse(RawText.Bytes(text), dialect, out var expression, out var error)
            ? new OlderFilter<T>(expression.Compile(Types.GetOrAdd(version, typeIn), aborted), version, view)
            : ListErrors.FilterUnreadable(error);
    }

    /// <param name="record">The stored record.</param>
    /// <param name="select">The other condition for the elements of the list, or null.</param>
    /// <param name="error">The error if the evaluation fails, which ends the request.</param>
    public bool Matches(T record, Func<T, bool>? select, out ApiError? error)
    {
        error = null;
        var isSelected = select is null || select(record);
        if (!isSelected && version.Has(VersionRules.FilterSkipsRowsOutsideTheList))
        {
            return false;
        }

        var result = predicate.Evaluate(view is null ? record : view(record, version));
        error = result.Error is { } text ? ErrorOf(text) : null;
        return result.IsMatch && isSelected;
    }

    private ApiError ErrorOf(string text)
    {
        if (version.Has(VersionRules.IsEmptyWithoutLengthClosesConnection) && Begins("cannot perform is-empty"))
        {
            return RequestErrors.NoResponse;
        }

        if (version.Has(VersionRules.CpuTypeIsNotLegacy) && Begins("value of type"))
        {
            text = text.Replace("LegacyNodeCpuResources", "NodeCpuResources", StringComparison.Ordinal);
        }

        var isCapitalized = version.Has(VersionRules.FilterErrorsAreCapitalized)
            && (Begins("failed to compile") || Begins("value of type") || Begins("cannot perform"));
        return ListErrors.FilterFailed(isCapitalized ? char.ToUpperInvariant(text[0]) + text[1..] : text);

        bool Begins(string words) => text.StartsWith(words, StringComparison.Ordinal);
    }
}
