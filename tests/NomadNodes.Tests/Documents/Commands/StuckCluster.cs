namespace NomadNodes.Tests.Documents.Commands;

/// <summary>Takes the place of the reader's failing test, whose cluster the commands of docs/troubleshooting.md inspect.</summary>
internal static class StuckCluster
{
    public const string Page = "docs/troubleshooting.md";

    public static CommandBlock Commands { get; } = new(
        """
        export NOMAD_ADDR=http://stuck.localhost:4646
        send() { curl -s -o /dev/null "$@"; }
        send "http://localhost:4646/_emulator/clusters/stuck" -d '{"Seed": "empty", "Clock": {"Mode": "manual"}}'
        send -X PUT "$NOMAD_ADDR/_emulator/nodes" -d '{"Name": "web-1", "Status": "ready", "Fill": true}'
        id=$(curl -s -H "X-Emulator-Unseen: 1" "$NOMAD_ADDR/v1/nodes" | jq -r '.[0].ID')
        send "$NOMAD_ADDR/v1/jobs" -d '{"Job": {"ID": "web",
          "TaskGroups": [{"Name": "g", "Count": 2, "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}'
        send "$NOMAD_ADDR/_emulator/clock/advance" -d '{"By": "1m"}'
        send "$NOMAD_ADDR/v1/node/$id/drain" -d '{"DrainSpec": {"Duration": 3600000000000}}'
        send "$NOMAD_ADDR/_emulator/clock/advance" -d '{"By": "1m"}'
        send "$NOMAD_ADDR/v1/node/web-1"
        """,
        IsBackground: false);
}
