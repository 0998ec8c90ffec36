using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Variables;

/// <summary>Creates, replaces and deletes variables.</summary>
internal sealed class VariableWriteService(StateStore store)
{
    /// <summary>Creates or replaces a variable.</summary>
    /// <param name="sent">The namespace, the path and the items.</param>
    /// <param name="checkIndex">
    /// The ModifyIndex that the stored variable must have. 0 means that it must not exist, and null that the index is not checked.
    /// </param>
    public Task<Outcome<VariableChange>> PutAsync(Variable sent, ulong? checkIndex) => store.WriteAsync<Outcome<VariableChange>>(write =>
    {
        if (VariableRules.CheckSent(sent) is { } error)
        {
            return error;
        }

        var known = write.Variables.Find(new VariableKey(sent.Namespace, sent.Path));
        var index = write.NextIndex();
        if (ConflictOf(sent, known, checkIndex) is { } conflict)
        {
            return conflict;
        }

        var stored = Stored(write, sent, known, index);
        write.Variables.Put(stored, index);
        return new VariableChange(index, stored);
    });

    /// <summary>
    /// Nomad: deleting a variable that does not exist succeeds and increases the index, but the index of the list does not change.
    /// </summary>
    public Task<VariableChange> DeleteAsync(string ns, string path, ulong? checkIndex) => store.WriteAsync(write =>
    {
        var key = new VariableKey(ns, path);
        var known = write.Variables.Find(key);
        var index = write.NextIndex();
        if (ConflictOf(new Variable { Namespace = ns, Path = path }, known, checkIndex) is { } conflict)
        {
            return conflict;
        }

        if (known is not null)
        {
            write.Variables.Remove(key, index);
        }

        return new VariableChange(index);
    });

    public static Variable Stored(WriteTransaction write, Variable sent, Variable? known, ulong index)
    {
        var now = write.Now.ToUnixNanoseconds();
        return sent with
        {
            CreateIndex = known?.CreateIndex ?? index,
            CreateTime = known?.CreateTime ?? now,
            ModifyIndex = index,
            ModifyTime = now,
        };
    }

    /// <summary>
    /// Nomad: a conflict increases the index. The response has the index of the stored variable, or an empty variable and the index 0.
    /// </summary>
    private static VariableChange? ConflictOf(Variable sent, Variable? known, ulong? checkIndex) =>
        checkIndex is null || checkIndex == (known?.ModifyIndex ?? 0)
            ? null
            : new VariableChange(known?.ModifyIndex ?? 0, Conflict: known ?? new Variable { Namespace = sent.Namespace, Path = sent.Path });
}

/// <summary>The result of a write to a variable.</summary>
/// <param name="Index">The index of the response.</param>
/// <param name="Stored">The variable after the write, or null if it was deleted.</param>
/// <param name="Conflict">The stored variable that caused a conflict, or null if the write succeeded.</param>
internal sealed record VariableChange(ulong Index, Variable? Stored = null, Variable? Conflict = null);
