using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>The resources of a task, and the room for its logs.</summary>
internal static class ResourceValidation
{
    private const long LeastCpu = 1;
    private const long LeastMemoryMB = 10;

    // With oversubscription: as much as the node has.
    private const long NoLimit = -1;

    public static ValidationErrors Validate(Resources resources)
    {
        var errors = new ValidationErrors();
        errors.AddIf(resources.Cores < 0, $"cores value ({resources.Cores}) cannot be negative");
        errors.AddIf(resources is { Cores: > 0, CPU: > 0 }, "Task can only ask for 'cpu' or 'cores' resource, not both.");

        var minimums = new ValidationErrors();
        minimums.AddIf(resources.Cores <= 0 && resources.CPU < LeastCpu, $"minimum CPU value is {LeastCpu}; got {resources.CPU}");
        minimums.AddIf(resources.MemoryMB < LeastMemoryMB, $"minimum MemoryMB value is {LeastMemoryMB}; got {resources.MemoryMB}");
        errors.AddBareFrame(minimums);

        var number = 0;
        foreach (var device in resources.Devices ?? [])
        {
            var inner = new ValidationErrors();
            inner.AddIf(
                device.Name.Length == 0,
                "device name must be given as one of the following: type, vendor/type, or vendor/type/name");
            PlacementValidation.AddDeviceRules(inner, device);
            errors.AddFrame($"device {++number} failed validation", inner);
        }

        errors.AddIf(
            resources.MemoryMaxMB is not (0 or NoLimit) && resources.MemoryMaxMB < resources.MemoryMB,
            $"MemoryMaxMB value ({resources.MemoryMaxMB}) should be larger than MemoryMB value ({resources.MemoryMB})");
        errors.AddIf(
            resources.SecretsMB > resources.MemoryMB,
            $"SecretsMB value ({resources.SecretsMB}) cannot be larger than MemoryMB value ({resources.MemoryMB})");
        return errors;
    }

    public static ValidationErrors Validate(LogConfig logs, EphemeralDisk disk)
    {
        var errors = new ValidationErrors();
        errors.AddIf(logs.MaxFiles < 1, $"minimum number of files is 1; got {logs.MaxFiles}");
        errors.AddIf(logs.MaxFileSizeMB < 1, $"minimum file size is 1MB; got {logs.MaxFileSizeMB}");
        var size = (decimal)logs.MaxFiles * logs.MaxFileSizeMB;
        errors.AddIf(
            errors.Count == 0 && size >= disk.SizeMB,
            $"log storage ({size} MB) must be less than requested disk capacity ({disk.SizeMB} MB)");
        return errors;
    }
}
