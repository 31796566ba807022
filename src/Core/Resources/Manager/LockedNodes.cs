using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The coordinator tells each locked member to leave (paper 4.2.3; the administrative lock of SA Forum's CLM). A member
/// stays, as in standby, while the others need its vote: without quorum no operator could unlock it.
/// </summary>
/// <remarks>
/// A locked node that starts is taken in and sent away again. A node that was kept out could not tell a lock from a
/// partition, and the members could not learn what it runs.
/// </remarks>
internal sealed class LockedNodes(ManagerView view, OperatorDecisions decisions, MemberReports reports)
{
    /// <summary>The members that were told to leave in this view.</summary>
    public NodeSet Told { get; private set; }

    public void Forget() => Told = NodeSet.Empty;

    public void TellToLeave(Effects effects)
    {
        Invariant.That(reports.AreComplete && view.Members.Contains(Told));
        var due = (decisions.State.Locked & view.Members) - decisions.State.Maintenance - Told;
        if (due.IsEmpty || view.Configuration.Properties.MaintenanceMode) return;

        // A leave cannot be taken back, and this node may have yet to learn of an unlock.
        if (!decisions.TryConfirm(effects)) return;
        foreach (var node in due)
        {
            if (!FencingNeed.MayAct(view.Configuration, view.Members - reports.Leaving - Told - node)) continue;
            Told += node;
            effects.Send(node, new LockedOut(view.Id));
        }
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
