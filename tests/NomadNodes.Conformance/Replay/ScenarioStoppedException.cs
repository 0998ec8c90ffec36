namespace NomadNodes.Conformance.Replay;

/// <summary>The scenario cannot continue, because the server has not reached the state that the next steps need.</summary>
internal sealed class ScenarioStoppedException(string message) : Exception(message);
