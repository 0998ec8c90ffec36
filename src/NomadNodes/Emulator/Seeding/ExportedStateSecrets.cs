using System.Collections;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.Seeding;

/// <summary>Removes the secrets of nodes, tokens and variables from an exported state, and restores them.</summary>
internal static class ExportedStateSecrets
{
    public static StateDocument Without(StateDocument document) => document with
    {
        Nodes = new ChangedList<Node>(document.Nodes ?? [], static node => node with { SecretID = "" }),
        Variables = document.Variables is { } variables
            ? new ChangedList<Variable>(variables, static variable => variable with { Items = null })
            : null,
        ACL = document.ACL is { } acl ? Without(acl) : null,
    };

    /// <summary>
    /// Adds missing secrets. Existing nodes and tokens keep their secrets, and others get new ones. Variables that do not exist yet have no
    /// items.
    /// </summary>
    /// <param name="document">The exported state. Secrets that it contains are used.</param>
    /// <param name="known">The state to replace.</param>
    /// <param name="newId">Generates secrets.</param>
    public static StateDocument Complete(StateDocument document, Snapshot known, Func<Guid> newId)
    {
        string SecretOf(string? secret) => secret ?? newId().ToString("D");

        Node CompleteNode(Node node) => node.SecretID.Length > 0
            ? node
            : node with { SecretID = SecretOf(known.Nodes.Find(UuidKey.Of(node.ID))?.Record.SecretID) };

        Variable CompleteVariable(Variable variable) => variable.Items is not null
            ? variable
            : variable with { Items = known.Variables.Find(new VariableKey(variable.Namespace, variable.Path))?.Record.Items };

        ACLAuthMethod CompleteMethod(ACLAuthMethod method) => method.Config is { OIDCClientSecret: "", OIDCClientAssertion: null }
            ? WithSecretsOf(known.Acl.AuthMethods.Find(new TextKey(method.Name))?.Record, method)
            : method;

        ACLToken CompleteToken(ACLToken token) => token.SecretID.Length > 0
            ? token
            : token with { SecretID = SecretOf(known.Acl.Tokens.Find(UuidKey.Of(token.AccessorID))?.Record.SecretID) };

        StateAcl CompleteAcl(StateAcl acl) => acl with
        {
            AuthMethods = acl.AuthMethods?.Select(CompleteMethod).ToList(),
            Tokens = [.. (acl.Tokens ?? []).Select(CompleteToken)],
        };

        return document with
        {
            Nodes = [.. (document.Nodes ?? []).Select(CompleteNode)],
            Variables = document.Variables?.Select(CompleteVariable).ToList(),
            ACL = document.ACL is null ? null : CompleteAcl(document.ACL),
        };
    }

    /// <summary>Warns of the variables and tokens that will be of no use, because the document lacks their secrets.</summary>
    /// <param name="document">An exported state or a seed.</param>
    /// <param name="known">The state from which an exported one takes missing secrets, or null.</param>
    /// <param name="errors">Receives the warnings.</param>
    public static void WarnOfMissing(StateDocument document, Snapshot? known, DocumentErrors errors)
    {
        var isSeed = document.Index is null;
        var source = isSeed ? null : known;
        var remedy = isSeed ? "Set SecretID to choose one." : "Export the state with ?secrets=true to keep them.";
        var empty = (document.Variables ?? [])
            .Where(variable => variable.Items is null
                && source?.Variables.Find(new VariableKey(variable.Namespace, variable.Path))?.Record.Items is null)
            .ToList();
        if (empty.Count > 0)
        {
            errors.Warn("empty variables", () =>
                $"Variables: the document has no items for {Describe(empty[0].Path, empty.Count)}, so they are empty. {remedy}");
        }

        var generated = (document.ACL?.Tokens ?? [])
            .Where(token => token.SecretID.Length == 0 && source?.Acl.Tokens.Find(UuidKey.Of(token.AccessorID)) is null)
            .ToList();
        if (generated.Count > 0)
        {
            var first = generated[0].Name.Length > 0 ? generated[0].Name : generated[0].AccessorID;
            errors.Warn("generated secrets", () =>
                $"ACL.Tokens: the document has no secret for {Describe(first, generated.Count)}, so new secrets are generated. "
                    + $"GET /_emulator/state?secrets=true shows them. {remedy}");
        }
    }

    private static string Describe(string first, int count)
    {
        var name = first.Length > 0 ? $"'{PrintableText.Escape(first)}'" : "an entry without a name";
        return count > 1 ? $"{name} and {count - 1} more" : name;
    }

    private static StateAcl Without(StateAcl acl) => acl with
    {
        Tokens = new ChangedList<ACLToken>(acl.Tokens ?? [], static token => token with { SecretID = "" }),
        AuthMethods = acl.AuthMethods is { } methods
            ? new ChangedList<ACLAuthMethod>(methods, static method => WithSecretsOf(null, method))
            : null,
    };

    private static ACLAuthMethod WithSecretsOf(ACLAuthMethod? known, ACLAuthMethod method) => method with
    {
        Config = method.Config is { } config
            ? config with
            {
                OIDCClientSecret = known?.Config?.OIDCClientSecret ?? "",
                OIDCClientAssertion = known?.Config?.OIDCClientAssertion,
            }
            : null,
    };
}

/// <summary>A list that converts its elements when they are read, so that large lists are not copied.</summary>
internal sealed class ChangedList<T>(IReadOnlyList<T> inner, Func<T, T> change) : IReadOnlyList<T>
{
    public int Count => inner.Count;

    public T this[int index] => change(inner[index]);

    public IEnumerator<T> GetEnumerator() => inner.Select(change).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
