using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// MODEL: the Linux kernel's distributed lock manager (DLM), for judging the availability of services that use it. It
/// grants nothing without quorum, or between the loss of one of its nodes and the confirmed fencing. A node that does
/// not run the DLM holds no locks, so its loss blocks nothing.
/// </summary>
internal sealed class KernelDlmModel(ITruth truth)
{
    private readonly Resource[] _dlmDaemons = [.. truth.Cluster.Resources.Where(IsDlmDaemon)];

    // For each node, by its index: the lost nodes that this node knows to be fenced.
    private readonly NodeSet[] _fencedByObserver = new NodeSet[NodeSet.Capacity];

    // The nodes that take part in the DLM, including lost ones, which may still hold locks.
    private NodeSet _joined;

    public static bool IsClusterFileSystem(KeyValuePair<string, string> parameter) =>
        parameter is { Key: "fstype", Value: "gfs2" or "ocfs2" };

    /// <summary>
    /// Returns whether the resources need the DLM while they run. A local file system on shared LVM needs it only to
    /// activate its volume.
    /// </summary>
    public static bool IsUsedBy(IReadOnlyList<Resource> resources)
    {
        var fileSystems = resources.Where(each => each.AgentType == "Filesystem").ToList();
        if (fileSystems.Count == 0) return resources.Any(IsDlmDaemon);
        return fileSystems.Exists(each => each.Parameters.Any(IsClusterFileSystem));
    }

    /// <summary>
    /// Updates the set of nodes that have joined the DLM. If the cluster has no resource for the DLM daemon, all
    /// members are assumed to have joined.
    /// </summary>
    public void UpdateJoinedNodes()
    {
        // A node can leave the DLM only while it responds and has quorum, so all other nodes stay joined. The loop
        // then adds each node on which the daemon is active now.
        _joined = _dlmDaemons is []
            ? truth.Cluster.MemberNodes
            : _joined.Where(node => !IsResponsive(node) || !truth.Quorate(node));
        foreach (var each in _dlmDaemons) _joined |= truth.ActiveOn(each.Index);
    }

    /// <summary>
    /// Returns whether the DLM grants locks on the node: it has quorum, and all lost nodes are fenced. A fenced node
    /// holds no locks until it is a member again.
    /// </summary>
    public bool GrantsLocksOn(NodeId node)
    {
        // A joined node is lost to this node if it does not respond, or the network between the two is cut permanently.
        var lost = _joined.Where(other => !IsResponsive(other) || (other != node && truth.AreCutForGood(node, other)));

        // Only the simulator sees what this node knows. In the lab, assume that it knows of every completed fencing.
        var knownOff = truth is IServiceTruth simulated ? simulated.KnownOffOn(node) : lost.Where(truth.Fenced);

        // Remember a fencing for as long as the fenced node stays lost, even if it is powered on again.
        _fencedByObserver[node.Index] = (_fencedByObserver[node.Index] | knownOff) & lost;
        return _fencedByObserver[node.Index] == lost && truth.Quorate(node);
    }

    private static bool IsDlmDaemon(Resource resource) => resource.AgentType == "controld";

    private bool IsResponsive(NodeId node) => truth.IsUp(node) && !truth.FrozenNodes.Contains(node);
}
