using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace NomadNodes.Http;

/// <summary>An argument of a handler that is bound from the request and can be malformed.</summary>
internal interface IBoundArgument
{
    /// <summary>Gets the response to a malformed argument, or null if the argument is valid.</summary>
    IResult? Rejection { get; }
}

internal static class BoundArguments
{
    /// <summary>Responds in place of a handler if an argument is malformed. The first such argument decides the response.</summary>
    public static RouteGroupBuilder RejectMalformedArguments(this RouteGroupBuilder group) =>
        group.AddEndpointFilterFactory(static (endpoint, next) =>
        {
            var bound = Array.FindAll(
                endpoint.MethodInfo.GetParameters(), parameter => parameter.ParameterType.IsAssignableTo(typeof(IBoundArgument)));
            return bound.Length == 0 ? next : invocation =>
            {
                foreach (var parameter in bound)
                {
                    if (invocation.GetArgument<IBoundArgument>(parameter.Position).Rejection is { } rejection)
                    {
                        return ValueTask.FromResult<object?>(rejection);
                    }
                }

                return next(invocation);
            };
        });
}
