using NomadNodes.Emulator.Faults;
using NomadNodes.State;

namespace NomadNodes.Emulator.Conditions;

/// <summary>The parts of a condition, which can begin and end separately.</summary>
internal readonly record struct ConditionParts(bool Follower, bool Lagging, bool NoQuorum)
{
    public static ConditionParts Of(ConditionRequest request) => new(request.Follower, request.Lagging, request.NoQuorum);

    public static ConditionParts Of(ServerCondition condition) =>
        new(condition.IsFollower, condition.LaggingSince is not null, condition.Loss is not null);

    public ConditionParts With(ConditionParts other) =>
        new(Follower || other.Follower, Lagging || other.Lagging, NoQuorum || other.NoQuorum);

    public ConditionParts Without(ConditionParts other) =>
        new(Follower && !other.Follower, Lagging && !other.Lagging, NoQuorum && !other.NoQuorum);
}
