using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Http;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.State;

namespace NomadNodes.Http;

/// <summary>A request to read data.</summary>
internal class ReadRequest : EndpointRequest, IBoundArgument
{
    private readonly ReadParameters _parameters;

    protected ReadRequest(HttpContext context)
        : base(context, AccessOf(context))
    {
        _parameters = ReadParameters.Bind(context).Succeeded(out var bound, out var error) ? bound : ReadParameters.OnlyQueryOf(context);
        ParameterError = error;
    }

    /// <summary>Gets the error for a malformed common parameter, or null.</summary>
    public ApiError? ParameterError { get; }

    public virtual IResult? Rejection => ParameterError is { } error ? (Response)error : null;

    public override string Region => _parameters.Region;

    public override string Token => _parameters.Token;

    public override string Namespace => _parameters.Namespace;

    public override GoQuery Query => _parameters.Query;

    public string Prefix => _parameters.Prefix;

    public string Filter => _parameters.Filter;

    /// <summary>Gets the options of the blocking query and the permissions of the authenticated caller.</summary>
    public ReadOptions Options =>
        (Caller is { } caller ? _parameters.ToReadOptions(caller) : _parameters.ToReadOptions()) with
        {
            Target = WatchedTarget,
            Arrival = _parameters.Index == 0 ? null : Context.Features.Get<Arrival>()?.Timestamp,
        };

    /// <summary>Gets the page and the order of the list.</summary>
    public ListOptions List => _parameters.ToListOptions();

    /// <summary>Gets the parameters of a list in the order of creation.</summary>
    public CreationListRequest CreationList => new(Namespace, Prefix, Filter, List);

    // Only blocking queries wait.
    private string? WatchedTarget => _parameters.Index == 0 || Context.Request.IsUnseen() ? null : RawTarget.Of(Context);

    public static ValueTask<ReadRequest> BindAsync(HttpContext context) => new(new ReadRequest(context));

    /// <summary>Reads a boolean parameter. A missing parameter is false.</summary>
    public bool TryReadBool(string name, out bool value, [NotNullWhen(false)] out ApiError? error)
    {
        error = Query.ReadBool(name, out value) is { } text ? ListErrors.BadBool(text) : null;
        return error is null;
    }
}

/// <summary>
/// A request to read data, for endpoints that validate something before the common parameters. The handler must then check
/// <see cref="ReadRequest.ParameterError"/>.
/// </summary>
internal sealed class UncheckedReadRequest(HttpContext context) : ReadRequest(context)
{
    public override IResult? Rejection => null;

    public static new ValueTask<UncheckedReadRequest> BindAsync(HttpContext context) => new(new UncheckedReadRequest(context));
}

/// <summary>Converts the common parameters of a read to the options of the services.</summary>
internal static class ReadParameterOptions
{
    private const long NanosecondsPerTick = 100;

    public static ReadOptions ToReadOptions(this ReadParameters read) =>
        new(read.Index, TimeSpan.FromTicks(read.Wait is > 0 and < NanosecondsPerTick ? 1 : read.Wait / NanosecondsPerTick));

    /// <summary>Creates the options of a read.</summary>
    /// <param name="read">The parameters.</param>
    /// <param name="caller">The caller, whose permissions limit the visible objects.</param>
    public static ReadOptions ToReadOptions(this ReadParameters read, Caller caller) =>
        read.ToReadOptions() with { Permissions = caller.IsManagement ? null : caller.Permissions };

    public static ListOptions ToListOptions(this ReadParameters read) => new(read.PerPage, read.NextToken, read.Reverse);
}
