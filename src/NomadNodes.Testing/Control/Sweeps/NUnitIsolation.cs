using System.Collections;
using NomadNodes.Emulator.Sweeps;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Gives each run of a sweep its own result in NUnit. That framework records an assertion in the result of the test before it throws, so
/// a run that is allowed to fail would fail the test. The fixture references no test framework, and finds these public members by name.
/// </summary>
internal static class NUnitIsolation
{
    private const string ContextType = "NUnit.Framework.Internal.TestExecutionContext";

    // The parallel runs of a sweep share the result of their test.
    private static readonly Lock ResultLock = new();

    public static async Task<SweepOutcome> RunAsync(Func<Task<SweepOutcome>> run)
    {
        var nunit = Array.Find(AppDomain.CurrentDomain.GetAssemblies(), assembly => assembly.GetName().Name == "nunit.framework");
        if (nunit?.GetType(ContextType) is not { } context || context.GetNestedType("IsolatedContext") is not { } isolatedContext)
        {
            return await run();
        }

        var ofTest = CurrentResult(context);
        using var isolation = (IDisposable?)Activator.CreateInstance(isolatedContext);
        var ofRun = CurrentResult(context);
        var outcome = await run();
        if (outcome.Error is not null)
        {
            return outcome;
        }

        var assertions = (Read(ofRun, "AssertionResults") as IEnumerable)?.Cast<object>().ToList() ?? [];
        assertions.FindAll(assertion => StatusOf(assertion) is "Warning").ForEach(warning => Record(ofTest, warning));
        // In NUnit, an assertion fails its test even if its exception is caught, as by a service that calls a fake.
        return assertions.Find(assertion => StatusOf(assertion) is "Failed" or "Error") is { } failed
            ? outcome with { Error = $"An assertion has failed, and its exception was caught:\n{Read(failed, "Message")}".TrimEnd() }
            : outcome;
    }

    private static object? CurrentResult(Type context) => Read(context.GetProperty("CurrentContext")?.GetValue(null), "CurrentResult");

    private static object? Read(object? owner, string property) => owner?.GetType().GetProperty(property)?.GetValue(owner);

    private static string? StatusOf(object assertion) => Read(assertion, "Status")?.ToString();

    private static void Record(object? result, object assertion)
    {
        if (result?.GetType().GetMethod("RecordAssertion", [assertion.GetType()]) is { } record)
        {
            lock (ResultLock)
            {
                record.Invoke(result, [assertion]);
            }
        }
    }
}
