using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>What keeps a group from running in full.</summary>
public enum ObstacleKind
{
    /// <summary>Nothing: it runs.</summary>
    None,
    NotCoordinator,
    NoQuorum,
    WaitsForFencingState,
    WaitsForReports,
    WaitsForProbe,
    WaitsForAction,
    WaitsForFencing,
    WaitsForUnseen,
    Disabled,
    Invalid,
    NoNodeMayRunIt,
    StopFailed,
    Unmanaged,
    Blocked,
    KeptDown,
    NoTicket,
    AllStopped,
    RunsTwice,
    RanTwice,
    ShutdownLock,
    WaitsForState,
    Detached,
    NoZoneQuorum,

    /// <summary>A mandatory order forbids its next step, and nothing is planned that would change that.</summary>
    HeldByOrder,
}

/// <summary>
/// Why a group does not run in full. It is stored as values, and turned into a sentence only on request.
/// </summary>
/// <param name="Resource">Index of the member that is meant, or -1.</param>
public readonly record struct Obstacle(ObstacleKind Kind, int Resource, NodeSet Nodes, string Detail)
{
    public static Obstacle Of(ObstacleKind kind, NodeSet nodes = default, int resource = -1, string detail = "") =>
        new(kind, resource, nodes, detail);

    /// <summary>Whether the obstacle is temporary: it goes away without an operator and without a repair.</summary>
    public bool IsPassing => Kind is ObstacleKind.WaitsForFencingState or ObstacleKind.WaitsForReports
        or ObstacleKind.WaitsForProbe or ObstacleKind.WaitsForAction or ObstacleKind.WaitsForFencing
        or ObstacleKind.WaitsForUnseen or ObstacleKind.WaitsForState;

    public string Describe(ClusterConfiguration configuration)
    {
        // The sentences name what an operator has to fix, and the nodes that are waited for.
        Invariant.That(Resource >= 0 || Kind is not (ObstacleKind.Invalid or ObstacleKind.StopFailed
            or ObstacleKind.Blocked or ObstacleKind.KeptDown));
        Invariant.That(!Nodes.IsEmpty || !IsPassing || Kind == ObstacleKind.WaitsForFencingState);
        var what = Resource >= 0 ? configuration.Resources[Resource].Id : "it";
        var where = string.Join(", ", Nodes.Select(configuration.NameOf));
        var cleanUp = $"run 'ocf resource cleanup {what}'";
        return Kind switch
        {
            ObstacleKind.None => "",
            ObstacleKind.NotCoordinator => "another node decides: ask the coordinator",
            ObstacleKind.NoQuorum => "this partition has no quorum",
            ObstacleKind.NoZoneQuorum => $"this partition lacks the quorum of the zone {Detail} without {where}",
            ObstacleKind.WaitsForFencingState => "waiting to learn which nodes are known to be off",
            ObstacleKind.WaitsForReports => $"waiting for {where} to report what runs there",
            ObstacleKind.WaitsForProbe => $"finding out whether {what} runs on {where}",
            ObstacleKind.WaitsForAction => $"{what} is changing state on {where}",
            ObstacleKind.WaitsForFencing => $"waiting for {where} to be confirmed off: it may still run there",
            ObstacleKind.WaitsForUnseen => $"waiting for {where} to join, because the resource may be running there",
            ObstacleKind.WaitsForState => $"waiting for the replicated state, which says whether it may run on {where}",
            ObstacleKind.Detached => $"it may run on {where}, which has detached: start Ocf there",
            ObstacleKind.Disabled => "it is disabled",
            ObstacleKind.Blocked =>
                $"{what} failed on {where} ({Detail}) and is left as it is: fix the cause, then {cleanUp}",
            ObstacleKind.KeptDown =>
                $"{what} failed on {where} ({Detail}) and stays stopped: fix the cause, then {cleanUp}",
            ObstacleKind.NoTicket => $"this cluster does not hold the ticket {Detail}",
            ObstacleKind.AllStopped => "the cluster has the property stop-all-resources",
            ObstacleKind.RunsTwice =>
                $"it runs on {where} at once, and 'multiple-active' forbids a recovery: stop all but one by hand, "
                + "then refresh it",
            ObstacleKind.RanTwice => $"it ran on several nodes: check its data, then {cleanUp}",
            ObstacleKind.ShutdownLock =>
                $"it is locked to {where}, which has left: start that node, or run 'ocf resource refresh {what}'",
            ObstacleKind.Unmanaged => "it is unmanaged: nothing is started or stopped",
            ObstacleKind.Invalid =>
                $"{what} cannot run anywhere, because its agent reports an invalid configuration ({Detail}): "
                + $"correct its parameters, then {cleanUp}",
            ObstacleKind.HeldByOrder when Resource < 0 =>
                $"an order constraint requires that the deleted {Detail} is stopped first on {where}",
            ObstacleKind.HeldByOrder =>
                $"an order constraint requires that {what} is {Detail} first{(Nodes.IsEmpty ? "" : $" on {where}")}",
            ObstacleKind.NoNodeMayRunIt => $"no node may run it{Detail}",
            // The remaining kind is StopFailed.
            _ => $"{what} could not be stopped on {where} ({Detail}) and fencing {NoFencing(configuration)}: "
                + $"stop it by hand, then {cleanUp}",
        };
    }

    private static string NoFencing(ClusterConfiguration configuration) =>
        configuration.Properties.FencingEnabled ? "there would cost the quorum" : "is disabled";
}
