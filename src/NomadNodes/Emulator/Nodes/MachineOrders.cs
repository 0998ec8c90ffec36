namespace NomadNodes.Emulator.Nodes;

/// <summary>Says who has ordered a termination or a reboot.</summary>
/// <param name="AreByService">Whether the service is the only caller, as a script is, which has no test around it.</param>
internal sealed record MachineOrders(bool AreByService)
{
    /// <summary>Returns true for the service, false for the test, and null if that is not known.</summary>
    public bool? ByService(bool? stated) => stated ?? (AreByService ? true : null);
}
