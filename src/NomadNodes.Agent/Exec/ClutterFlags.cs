using System.CommandLine;
using NomadNodes.Emulator.Clutter;
using NomadNodes.Model;

namespace NomadNodes.Cli.Exec;

/// <summary>The options of <c>exec</c> for clutter.</summary>
internal sealed class ClutterFlags
{
    private readonly Option<string> _pool = CommandLine.Text(
        ClutterOption.Name,
        "POOL",
        "Add clutter, such as dead nodes and a system job, to this node pool of the seed. In a sweep, each run gets it");
    private readonly Option<string> _kinds = CommandLine.Text(
        "--clutter-kinds", "KIND,…", "Add only these kinds of clutter (default: all except other-namespace and purged-node)");
    private readonly Option<string> _like = CommandLine.Text(
        "--clutter-like", "ID", "Copy the class, datacenter and metadata of this node of the seed to the nodes that --clutter adds");

    public void AddTo(Command command) => Array.ForEach<Option>([_pool, _kinds, _like], command.Add);

    public ClutterOption Read(ParseResult parsed, List<string> errors)
    {
        var pool = parsed.GetValue(_pool);
        if (pool is null)
        {
            Option[] others = [_kinds, _like];
            var given = others.Where(other => parsed.GetResult(other) is { Implicit: false });
            errors.AddRange(given.Select(other => $"{other.Name}: needs {_pool.Name}."));
        }

        var kinds = parsed.GetValue(_kinds)?.Split(',', StringSplitOptions.TrimEntries);
        errors.AddRange((kinds ?? []).Except(ClutterKind.Names).Select(kind => Suggestion.NotOneOf(_kinds.Name, kind, ClutterKind.Names)));
        return new ClutterOption(pool, kinds, parsed.GetValue(_like));
    }
}
