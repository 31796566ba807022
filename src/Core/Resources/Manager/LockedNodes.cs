using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The coordinator tells each locked member to leave once it runs nothing (paper 4.2.3; the lock of SA Forum's CLM). A
/// member stays, as in standby, while the others need its vote: without quorum no operator could unlock it.
/// </summary>
/// <remarks>
/// A locked node that starts is taken in and sent away again. A node that was kept out could not tell a lock from a
/// partition, and the members could not learn what it runs.
/// </remarks>
internal sealed class LockedNodes(ManagerView view, OperatorDecisions decisions, MemberReports reports)
{
    /// <summary>The members that were told to leave in this view.</summary>
    public NodeSet Told { get; private set; }

    /// <summary>The locked members that have yet to be told.</summary>
    public NodeSet Due => view.Configuration.Properties.MaintenanceMode
        ? NodeSet.Empty
        : (decisions.State.Locked & view.Members) - decisions.State.Maintenance - Told;

    public void Forget() => Told = NodeSet.Empty;

    /// <summary>
    /// A leave cannot be taken back, so it is decided as late as possible, and only on a lock that is known to be in
    /// force (a-locked-node-leaves-only-when-it-runs-nothing).
    /// </summary>
    public void OnDrained(NodeId node, Effects effects)
    {
        Invariant.That(reports.AreComplete && Due.Contains(node));
        var (cluster, rest) = (view.Configuration, view.Members - reports.Leaving - Told - node);
        var keepsQuorum = cluster.Quorum.TwoNode
            ? rest.Overlaps(cluster.MemberNodes)
            : new MajorityRule(cluster.Nodes).IsQuorate(rest);
        if (!keepsQuorum || !decisions.TryConfirm(effects)) return;
        Told += node;
        effects.Send(node, new LockedOut(view.Id));
    }
}

/// <summary>The coordinator to a locked member: it is to leave.</summary>
[Wire(7, 22), Since(2)]
public sealed partial record LockedOut(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>This node begins to leave because it is locked. Told to the log.</summary>
public sealed record LockObeyed : Event;
