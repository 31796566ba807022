using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>What keeps a group from running in full.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum ObstacleKind
{
    /// <summary>Nothing: it runs.</summary>
    None,

    /// <summary>This node is not the coordinator, so it has no plan.</summary>
    NotCoordinator,

    /// <summary>This partition has no quorum.</summary>
    NoQuorum,

    /// <summary>The coordinator has yet to learn which nodes are known to be off.</summary>
    WaitsForFencingState,

    /// <summary>Some members have yet to report what runs on them.</summary>
    WaitsForReports,

    /// <summary>A probe has yet to find out whether the resource runs.</summary>
    WaitsForProbe,

    /// <summary>An action for the resource is planned or under way.</summary>
    WaitsForAction,

    /// <summary>The resource may still run on a node that is not yet confirmed off.</summary>
    WaitsForFencing,

    /// <summary>The resource may run on a node that has yet to join.</summary>
    WaitsForUnseen,

    /// <summary>The group is disabled.</summary>
    Disabled,

    /// <summary>An agent reports that the resource's configuration is invalid.</summary>
    Invalid,

    /// <summary>Every node is ruled out for the group.</summary>
    NoNodeMayRunIt,

    /// <summary>A stop has failed, and the node cannot be fenced.</summary>
    StopFailed,

    /// <summary>The cluster neither starts nor stops the group.</summary>
    Unmanaged,

    /// <summary>A resource has failed and is left as it is (<c>on-fail: block</c>).</summary>
    Blocked,

    /// <summary>A resource has failed and stays stopped (<c>on-fail: stop</c>).</summary>
    KeptDown,

    /// <summary>This cluster does not hold a ticket that the group needs.</summary>
    NoTicket,

    /// <summary>The cluster property <c>stop-all-resources</c> is set.</summary>
    AllStopped,

    /// <summary>The group runs on several nodes, and <c>multiple-active</c> forbids a recovery.</summary>
    RunsTwice,

    /// <summary>The group ran on several nodes, and stays stopped until an operator cleans it up.</summary>
    RanTwice,

    /// <summary>The group is locked to a node that has left (<c>shutdown-lock</c>).</summary>
    ShutdownLock,

    /// <summary>The coordinator waits for the replicated state, which says whether the group may run.</summary>
    WaitsForState,

    /// <summary>The group may still run on a node that has detached.</summary>
    Detached,

    /// <summary>This partition lacks the quorum of the group's zone.</summary>
    NoZoneQuorum,

    /// <summary>A mandatory order forbids its next step, and nothing is planned that would change that.</summary>
    HeldByOrder,
}

/// <summary>
/// Why a group does not run in full. It is stored as values, and turned into a sentence only on request.
/// </summary>
/// <param name="Kind">The kind of obstacle.</param>
/// <param name="Resource">The index of the resource concerned, or -1.</param>
/// <param name="Nodes">The nodes concerned, such as those that are waited for.</param>
/// <param name="Detail">Text for the sentence, such as a failure reason, or the name of a ticket or zone.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct Obstacle(ObstacleKind Kind, int Resource, NodeSet Nodes, string Detail)
{
    public static Obstacle Of(ObstacleKind kind, NodeSet nodes = default, int resource = -1, string detail = "") =>
        new(kind, resource, nodes, detail);

    /// <summary>Whether the obstacle is temporary: it goes away without an operator and without a repair.</summary>
    public bool IsPassing => Kind is ObstacleKind.WaitsForFencingState or ObstacleKind.WaitsForReports
        or ObstacleKind.WaitsForProbe or ObstacleKind.WaitsForAction or ObstacleKind.WaitsForFencing
        or ObstacleKind.WaitsForUnseen or ObstacleKind.WaitsForState;

    /// <summary>Returns a sentence for operators, which includes the remedy if there is one.</summary>
    public string Describe(ClusterConfiguration configuration)
    {
        CheckRequiredValues();
        var resourceName = Resource >= 0 ? configuration.Resources[Resource].Id : "it";
        var nodeNames = string.Join(", ", Nodes.Select(configuration.NameOf));
        var cleanupAdvice = $"run 'ocf resource cleanup {resourceName}'";
        return Kind switch
        {
            ObstacleKind.None => "",
            ObstacleKind.NotCoordinator => "another node decides: ask the coordinator",
            ObstacleKind.NoQuorum => "this partition has no quorum",
            ObstacleKind.NoZoneQuorum => $"this partition lacks the quorum of the zone {Detail} without {nodeNames}",
            ObstacleKind.WaitsForFencingState => "waiting to learn which nodes are known to be off",
            ObstacleKind.WaitsForReports => $"waiting for {nodeNames} to report what runs there",
            ObstacleKind.WaitsForProbe => $"finding out whether {resourceName} runs on {nodeNames}",
            ObstacleKind.WaitsForAction => $"{resourceName} is changing state on {nodeNames}",
            ObstacleKind.WaitsForFencing => $"waiting for {nodeNames} to be confirmed off: it may still run there",
            ObstacleKind.WaitsForUnseen =>
                $"waiting for {nodeNames} to join, because the resource may be running there",
            ObstacleKind.WaitsForState =>
                $"waiting for the replicated state, which says whether it may run on {nodeNames}",
            ObstacleKind.Detached => $"it may run on {nodeNames}, which has detached: start Ocf there",
            ObstacleKind.Disabled => "it is disabled",
            ObstacleKind.Blocked =>
                $"{resourceName} failed on {nodeNames} ({Detail}) and is left as it is: fix the cause, then "
                + $"{cleanupAdvice}",
            ObstacleKind.KeptDown =>
                $"{resourceName} failed on {nodeNames} ({Detail}) and stays stopped: fix the cause, then "
                + $"{cleanupAdvice}",
            ObstacleKind.NoTicket => $"this cluster does not hold the ticket {Detail}",
            ObstacleKind.AllStopped => "the cluster has the property stop-all-resources",
            ObstacleKind.RunsTwice =>
                $"it runs on {nodeNames} at once, and 'multiple-active' forbids a recovery: stop all but one by hand, "
                + "then refresh it",
            ObstacleKind.RanTwice => $"it ran on several nodes: check its data, then {cleanupAdvice}",
            ObstacleKind.ShutdownLock =>
                $"it is locked to {nodeNames}, which has left: start that node, or run 'ocf resource refresh "
                + $"{resourceName}'",
            ObstacleKind.Unmanaged => "it is unmanaged: nothing is started or stopped",
            ObstacleKind.Invalid =>
                $"{resourceName} cannot run anywhere, because its agent reports an invalid configuration ({Detail}): "
                + $"correct its parameters, then {cleanupAdvice}",
            ObstacleKind.HeldByOrder when Resource < 0 =>
                $"an order constraint requires that the deleted {Detail} is stopped first on {nodeNames}",
            ObstacleKind.HeldByOrder =>
                $"an order constraint requires that {resourceName} is {Detail} "
                + $"first{(Nodes.IsEmpty ? "" : $" on {nodeNames}")}",
            ObstacleKind.NoNodeMayRunIt => $"no node may run it{Detail}",
            // The remaining kind is StopFailed.
            _ =>
                $"{resourceName} could not be stopped on {nodeNames} ({Detail}) and fencing "
                + $"{DescribeWhyNoFencing(configuration)}: "
                + $"stop it by hand, then {cleanupAdvice}",
        };
    }

    /// <summary>
    /// Checks that the obstacle has the values that its sentence needs: the resource that an operator has to fix, or
    /// the nodes that are waited for.
    /// </summary>
    private void CheckRequiredValues()
    {
        var needsResource =
            Kind is ObstacleKind.Invalid or ObstacleKind.StopFailed or ObstacleKind.Blocked or ObstacleKind.KeptDown;
        var needsNodes = IsPassing && Kind != ObstacleKind.WaitsForFencingState;
        Invariant.That(Resource >= 0 || !needsResource);
        Invariant.That(!Nodes.IsEmpty || !needsNodes);
    }

    private static string DescribeWhyNoFencing(ClusterConfiguration configuration) =>
        configuration.Properties.FencingEnabled ? "there would cost the quorum" : "is disabled";
}
