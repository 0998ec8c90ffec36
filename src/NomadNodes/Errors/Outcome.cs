using System.Diagnostics.CodeAnalysis;

namespace NomadNodes.Errors;

/// <summary>
/// The result of a service: a value, or the error to return to the client. Expected errors are values and not exceptions.
/// </summary>
internal readonly struct Outcome<T>
{
    private readonly T? _value;

    private Outcome(T? value, ApiError? error)
    {
        _value = value;
        Error = error;
    }

    /// <summary>Gets the error, or null if there is a value.</summary>
    public ApiError? Error { get; }

    public static implicit operator Outcome<T>(T value) => new(value, null);

    public static implicit operator Outcome<T>(ApiError error) => new(default, error);

    public bool Succeeded([MaybeNullWhen(false)] out T value, [NotNullWhen(false)] out ApiError? error)
    {
        value = _value;
        error = Error;
        return error is null;
    }
}

/// <summary>An error response: the status code and the exact plain text of the body. No newline is added.</summary>
/// <param name="Status">The status code, from 400 to 599.</param>
/// <param name="Text">The text that a real server writes. It can be empty.</param>
internal sealed record ApiError(int Status, string Text)
{
    /// <summary>Gets whether the text is the JSON of a record, in the same form as in a successful response.</summary>
    internal bool IsRecord { get; init; }
}
