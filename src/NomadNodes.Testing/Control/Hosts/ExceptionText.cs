using System.Diagnostics;

namespace NomadNodes.Testing.Control;

/// <summary>Describes an exception for a report, which has no room for a stack trace.</summary>
internal static class ExceptionText
{
    private static readonly string[] Libraries = ["System", "Microsoft", "Polly", "xunit", "nunit"];

    /// <summary>Gets the message. That of an exception which is no assertion is followed by its type and its place.</summary>
    public static string Of(Exception error)
    {
        var cause = error.InnerException is { } inner && ServiceFailure.IsReport(error) ? inner : error;
        return IsAssertion(cause.GetType()) ? error.Message : $"{error.Message}\nThe exception is {TypeAndPlace(cause)}.";
    }

    public static string TypeAndPlace(Exception error)
    {
        var frames = Array.FindAll(new StackTrace(error, fNeedFileInfo: true).GetFrames(), IsOfUser);
        // A package can have symbols, too, but its files are not on this machine.
        var frame = Array.Find(frames, one => File.Exists(one.GetFileName())) ?? frames.FirstOrDefault();
        var type = error.GetType().Name;
        return frame switch
        {
            null => type,
            _ when frame.GetFileName() is { } file => $"{type} at {file}:line {frame.GetFileLineNumber()}",
            _ => $"{type} {new StackTrace(frame).ToString().Trim()}",
        };
    }

    // The fixture references no test framework. All but xUnit have this word in the names of their exceptions.
    private static bool IsAssertion(Type type) => type == typeof(NomadTimeoutException)
        || type.Name.Contains("Assert", StringComparison.Ordinal)
        || type.Namespace is "Xunit.Sdk";

    private static bool IsOfUser(StackFrame frame) => frame.GetMethod()?.DeclaringType?.Assembly is { } assembly
        && assembly != typeof(ExceptionText).Assembly
        && !Libraries.Contains(assembly.GetName().Name?.Split('.')[0]);
}
