using System.Collections.Frozen;
using System.Diagnostics;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Hears EF Core open a connection, execute a command, and begin or end a transaction. A connection does one of these at a time, so its ID
/// identifies the call.
/// </summary>
internal static class EntityFrameworkCalls
{
    private static readonly FrozenSet<string> Begins = Events(
        "Connection.ConnectionOpening",
        "Command.CommandExecuting",
        "Transaction.TransactionStarting",
        "Transaction.TransactionCommitting",
        "Transaction.TransactionRollingBack");

    private static readonly FrozenSet<string> Ends = Events(
        "Connection.ConnectionOpened",
        "Connection.ConnectionError",
        "Connection.ConnectionCanceled",
        "Command.CommandExecuted",
        "Command.CommandError",
        "Command.CommandCanceled",
        "Transaction.TransactionStarted",
        "Transaction.TransactionCommitted",
        "Transaction.TransactionRolledBack",
        "Transaction.TransactionError",
        // A transaction that fails to start has no event of its own.
        "Connection.ConnectionClosed",
        "Connection.ConnectionDisposed");

    public static void Listen(DiagnosticListener source)
    {
        if (source.Name == "Microsoft.EntityFrameworkCore")
        {
            // A context remembers for a second that nothing listens, and tests can share it. So the filter ignores the flow.
            source.Subscribe(new Observer<KeyValuePair<string, object?>>(Hear), name => Begins.Contains(name) || Ends.Contains(name));
        }
    }

    private static FrozenSet<string> Events(params string[] names) =>
        names.Select(name => $"Microsoft.EntityFrameworkCore.Database.{name}").ToFrozenSet();

    private static void Hear(KeyValuePair<string, object?> raised)
    {
        if (ServiceThreads.CallsOfThisFlow is not { } calls || raised.Read("ConnectionId") is not Guid id)
        {
            return;
        }

        if (Ends.Contains(raised.Key))
        {
            calls.End(id);
        }
        else if (Begins.Contains(raised.Key))
        {
            calls.Begin(id, $"the database of {raised.Read("Context")?.GetType().Name ?? "EF Core"}");
        }
    }
}
