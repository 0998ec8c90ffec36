using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The response to a drain and to a change of the eligibility.</summary>
/// <param name="NodeModifyIndex">The index of the drain. Nomad: this value is always 0 for eligibility.</param>
/// <param name="EvalIDs">The evaluations that the change caused, or null if there are none.</param>
/// <param name="EvalCreateIndex">The index of the evaluations, or 0 if there are none.</param>
/// <param name="Index">The index of the write, or 0 if nothing changed.</param>
internal sealed record NodeChangeResponse(ulong NodeModifyIndex, IReadOnlyList<string>? EvalIDs, ulong EvalCreateIndex, ulong Index)
    : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("NodeModifyIndex"u8, NodeModifyIndex);
        w.List("EvalIDs"u8, EvalIDs);
        w.Member("EvalCreateIndex"u8, EvalCreateIndex);
        w.Member("Index"u8, Index);
        w.EndObject();
    }
}
