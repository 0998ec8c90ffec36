namespace NomadNodes.Filtering;

/// <summary>The parts of the filter language that older versions of Nomad do not have.</summary>
[Flags]
public enum FilterDialect
{
    /// <summary>The whole language.</summary>
    None = 0,

    /// <summary><c>is nil</c> and <c>is not nil</c> are syntax errors.</summary>
    WithoutIsNil = 1,

    /// <summary>In a regular expression, a group with a name must begin with <c>(?P&lt;</c>, and not with <c>(?&lt;</c>.</summary>
    WithoutShortNamedGroups = 2,
}
