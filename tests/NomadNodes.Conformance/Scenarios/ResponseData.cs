namespace NomadNodes.Conformance.Scenarios;

/// <summary>The response to one request.</summary>
/// <param name="Status">0 when nothing came back at all.</param>
/// <param name="Headers">The headers that recordings contain, with their canonical names. One that is null must be missing.</param>
/// <param name="Body">Bytes that are not valid UTF-8 are written as <c>\xNN</c>.</param>
internal sealed record ResponseData(int Status, IReadOnlyDictionary<string, string> Headers, string Body);
