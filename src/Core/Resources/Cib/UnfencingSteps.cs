namespace Ocf.Resources.Scheduling;

/// <summary>
/// Plans unfencing, for <see cref="Scheduler"/>. Some devices fence a node from its storage and leave it powered on.
/// Such a node is unfenced before anything is probed or started there, and again when the device changes. Resources
/// that already run there are restarted.
/// </summary>
internal sealed class UnfencingSteps(ClusterState state, ActionGraph graph)
{
    public void AddActions()
    {
        if (!state.Options.FencingEnabled) return;
        var usesUnfencing =
            Array.Exists(state.Primitives, each => IsUnfencingDevice(each) || each.Meta["requires"] == "unfencing");
        if (!usesUnfencing) return;
        var devices = Array.FindAll(state.Primitives, IsUnfencingDevice);
        var hasAgentChanged = Array.Exists(devices, RunsWithOutdatedAgent);
        var dependentActions = graph.Actions.FindAll(RequiresUnfencing);
        foreach (var node in state.Nodes)
        {
            var isUsable = node.IsAvailable || node is { IsOnline: true, IsUnclean: false, IsShuttingDown: false };
            if (!isUsable) continue;
            var actions = dependentActions.FindAll(action => action.Node == node);
            var hasDeviceChanged = (hasAgentChanged && !node.IsRemote)
                || Array.Exists(devices, device => HaveParametersChanged(device, node));
            // The attribute holds the time of the node's last unfencing.
            var wasNeverUnfenced = node.Attributes["#node-unfenced"] is null or "0";
            if (hasDeviceChanged)
                PlanUnfencing(node, "the device has changed", actions);
            else if (actions is [var first, ..] && wasNeverUnfenced)
                PlanUnfencing(node, $"required by {first.Instance?.Id} {first.Task}", actions);
        }
    }

    private static bool IsUnfencingDevice(Instance instance) => instance.IsFenceDevice
        && (instance.Meta["provides"]?.Contains("unfencing", StringComparison.Ordinal) == true
            || instance.Meta["requires"] == "unfencing");

    /// <summary>Whether an action is a start or a monitor that may run only after its node is unfenced.</summary>
    private static bool RequiresUnfencing(ClusterAction action)
    {
        if (action is not { Task: "start" or "monitor", Instance: { } instance }) return false;
        // A fixed action is never executed. It is in the graph only to show the resource's state to other actions.
        if (instance.IsBlocked && action.IsFixed) return false;
        return instance.Meta["requires"] switch
        {
            "unfencing" => true,
            // These values exempt an ordinary resource from unfencing, but not a fence device.
            "nothing" or "quorum" or "fencing" => instance.IsFenceDevice,
            // By default every resource needs unfencing, except the connection to a remote node.
            _ => instance.RemoteNode is null,
        };
    }

    /// <summary>
    /// Adds a node's unfencing before the given actions. Unfencing forces those actions to happen, which restarts a
    /// running resource. A migration is only ordered after it.
    /// </summary>
    private void PlanUnfencing(Node node, string reason, List<ClusterAction> actions)
    {
        var unfencing = graph.Add("on", instance: null, node, isRequired: true, reason);
        foreach (var action in actions)
            ClusterAction.Connect(unfencing, action, action.IsMigration ? Link.Order : Link.RequiresThen);
    }

    /// <summary>Whether a device runs on some node with another agent than the one that is configured now.</summary>
    private bool RunsWithOutdatedAgent(Instance device) =>
        Array.Exists(device.RunningOn, node => state.ObsoleteRecords.Contains((device.GetActionId(node), node)));

    /// <summary>
    /// Whether a device's parameters have changed since it unfenced a node, according to the checksum that the node
    /// recorded. False if secrets are masked, because those never match the checksum.
    /// </summary>
    private bool HaveParametersChanged(Instance device, Node node)
    {
        if (node.Attributes["#digests-all"] is not { } recordedChecksums
            || state.Input.Digest is not { } computeChecksum) return false;
        var parameters =
            (state.Rules with { NodeAttributes = node.Attributes }).MergeBlocks(device.Definition.Parameters);
        // For each device, the attribute has an entry that ends with ":AGENT:CHECKSUM".
        return !parameters.All.Any(ParameterChangeDetector.IsMasked)
            && !recordedChecksums.Contains(
                $":{device.Definition.Type}:{computeChecksum(parameters.All)}", StringComparison.Ordinal);
    }
}
