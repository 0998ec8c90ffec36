using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>
/// The payload for a CSI plugin, which combines the reports of all nodes with the plugin. It is created only when a stream needs it.
/// </summary>
/// <param name="id">The ID of the plugin.</param>
/// <param name="nodes">The nodes after the change.</param>
/// <param name="index">The index of the change.</param>
/// <param name="now">The time of the change.</param>
internal sealed class PluginPayload(string id, SortedTree<UuidKey, Row<Node>> nodes, ulong index, Timestamp now) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        var controllers = new SortedDictionary<string, CSIInfo>(StringComparer.Ordinal);
        var instances = new SortedDictionary<string, CSIInfo>(StringComparer.Ordinal);
        var created = index;
        foreach (var node in nodes.Records())
        {
            var controller = node.CSIControllerPlugins?.GetValueOrDefault(id);
            var instance = node.CSINodePlugins?.GetValueOrDefault(id);
            if (controller is not null)
            {
                controllers.Add(node.ID, controller);
            }

            if (instance is not null)
            {
                instances.Add(node.ID, instance);
            }

            created = controller is null && instance is null ? created : Math.Min(created, node.CreateIndex);
        }

        var any = instances.Values.Concat(controllers.Values).FirstOrDefault() ?? new CSIInfo();
        w.BeginObject();
        w.Name("Plugin"u8);
        w.BeginObject();
        w.Member("ID"u8, id);
        w.Member("Provider"u8, any.Provider);
        w.Member("Version"u8, any.ProviderVersion);
        w.Member("ControllerRequired"u8, any.RequiresControllerPlugin);
        w.Map("Controllers"u8, controllers);
        w.Map("Nodes"u8, instances);
        w.Name("Allocations"u8);
        w.Null();
        w.Name("ControllerJobs"u8);
        w.BeginObject();
        w.EndObject();
        w.Name("NodeJobs"u8);
        w.BeginObject();
        w.EndObject();
        w.Member("ControllersHealthy"u8, (long)controllers.Values.Count(one => one.Healthy));
        w.Member("ControllersExpected"u8, 0L);
        w.Member("NodesHealthy"u8, (long)instances.Values.Count(one => one.Healthy));
        w.Member("NodesExpected"u8, 0L);
        w.Member("CreateIndex"u8, created);
        w.Member("ModifyIndex"u8, index);
        w.Member("CreateTime"u8, now.ToUnixNanoseconds());
        w.Member("ModifyTime"u8, now.ToUnixNanoseconds());
        w.EndObject();
        w.EndObject();
    }
}
