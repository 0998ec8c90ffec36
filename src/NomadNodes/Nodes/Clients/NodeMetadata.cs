using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>Reads and changes the metadata of a node's client. Nomad: a client registers again after a change.</summary>
internal sealed class NodeMetadata(StateStore store, NodeAgentStates agents, NodeEvaluations evaluations, CurrentMode mode)
{
    public byte[] Of(Node node) => Bytes(agents.Of(UuidKey.Of(node.ID)).MetadataOf(node));

    /// <summary>Changes the client's metadata at once, and that of its node after the delay. The change is stored in both cases.</summary>
    /// <param name="isOfTest">Whether the test has sent the change, and not the service that it tests.</param>
    public Task<Outcome<byte[]>> ApplyAsync(Node node, IReadOnlyDictionary<string, string?> changes, bool isOfTest) =>
        store.WriteAsync<Outcome<byte[]>>(write =>
        {
            var key = UuidKey.Of(node.ID);
            if (write.Nodes.Find(key) is not { } known)
            {
                return ClientErrors.UnknownNode(500, node.ID);
            }

            var before = agents.Of(key);
            write.IfNotSaved(() => agents.Undo(key, before));
            var layers = before.MetadataOf(known).With(changes);
            var delay = isOfTest ? mode.MetaDelayOfTest : mode.MetaDelay;
            if (delay > TimeSpan.Zero)
            {
                agents.SetMetadata(key, layers, write.Now.ToDateTimeOffset() + delay);
                write.Nodes.PutHidden(layers.KeepIn(known));
            }
            else if (before.MetadataDueAt is { } dueAt)
            {
                // The test's change must not shorten the wait of the service's.
                agents.SetMetadata(key, layers, dueAt);
                NodeChange.Send(write, known, layers.ApplyTo(known, changes.Keys), evaluations);
            }
            else
            {
                agents.SetMetadata(key, layers);
                NodeChange.Send(write, known, layers.ApplyTo(known), evaluations);
            }

            return Bytes(layers);
        });

    /// <summary>
    /// Gets the metadata of an agent that registers, or null if it has only that of its configuration. Nomad: a client keeps what was set
    /// at run time when it starts again.
    /// </summary>
    /// <param name="sent">The node as it registers. If it has both layers, they replace the earlier ones.</param>
    /// <param name="known">The node as it has registered before, or null.</param>
    /// <param name="agent">The state of its agent.</param>
    public static ClientMetadata? AtRegistration(Node sent, Node? known, NodeAgentState agent) =>
        sent.DynamicMeta is not null ? ClientMetadata.Of(sent)
        : known is null || (agent.Metadata is null && known.DynamicMeta is null) ? null
        : agent.MetadataOf(known).Reconfigured(sent.Meta);

    /// <summary>Returns null if the changes can be applied.</summary>
    public static ApiError? Validate(IReadOnlyDictionary<string, string?>? changes)
    {
        if (changes is not { Count: > 0 })
        {
            return ClientErrors.MetaMissing;
        }

        foreach (var key in changes.Keys)
        {
            if (key.Length == 0)
            {
                return ClientErrors.MetaKeyEmpty;
            }

            if (!key.Split('.').All(IsIdentifier))
            {
                return ClientErrors.MetaKeyInvalid(key);
            }
        }

        return null;
    }

    private static bool IsIdentifier(string text) =>
        text.Length > 0 && (char.IsLetter(text[0]) || text[0] == '_') && text.All(c => char.IsLetterOrDigit(c) || c is '_' or '-');

    private static byte[] Bytes(ClientMetadata layers) => WireBytes.Of(layers, static (w, layers) =>
    {
        w.BeginObject();
        w.Map("Meta"u8, layers.Merged);
        w.Name("Dynamic"u8);
        w.BeginObject();
        foreach (var (key, value) in layers.Dynamic)
        {
            w.Name(key);
            if (value is null)
            {
                w.Null();
            }
            else
            {
                w.Text(value);
            }
        }

        w.EndObject();
        w.Map("Static"u8, layers.Static);
        w.EndObject();
    });
}
