using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Routes the reports that members send about their state and resources. The "head" of a view is its oldest member, and
/// is the coordinator if the view has quorum. The head passes reports to its <c>Coordinator</c>. Any other member
/// receives reports only because it has requested them to answer its clients, and passes them to its
/// <c>ClusterOverview</c>.
/// </summary>
internal sealed class ReportRouter(
    ManagerView view, OperatorDecisions decisions, Coordinator coordinator, ClusterOverview overview)
{
    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Message report when RefersToFutureAction(input.From, report):
                effects.ReportInvalid(input.From, report);
                break;
            case NodeReport report when !view.IsHead:
                overview.OnNodeReport(input.From, report, effects);
                break;
            case MemberReport report when !view.IsHead:
                OnReportAsNonCoordinator(input.From, report, effects);
                break;
            case NodeReport report:
                coordinator.OnNodeReport(input.From, report, effects);
                break;
            case OrphanReport report when view.IsFromMember(input.From, report.View):
                OnOrphanReport(input.From, report);
                break;
            case ResourceReport report:
                coordinator.OnResourceReport(input.From, report, effects);
                break;
            case MemberReport report:
                coordinator.OnMemberReport(input.From, report, effects);
                break;
            case MemberReportWanted request when view.IsFromMember(input.From, request.View):
                OnMemberReportWanted(input.From, request, effects);
                break;
            case WitnessClaimants claimants when view.IsFromCoordinator(input.From, claimants.View):
                view.UpdateQuorumForecast(new WitnessReached(claimants.View, claimants.Nodes));
                break;
            case ActionsRevoked revoked:
                coordinator.Reports.OnRevoked(input.From, revoked);
                break;
            case AskAgainDue due:
                coordinator.OnResendTimer(due, effects);
                break;
            // Each of these guards handles its event, and returns whether the plan is affected.
            case ProbesBegun begun when coordinator.Reprobes.OnProbesBegun(input.From, begun):
            case ConfinedNodes confined when coordinator.Confinement.Handle(input.From, confined):
            case HeldTooLong { Held: RunAction order } when coordinator.CloneNotifications.TryWithdraw(order):
                coordinator.InvalidatePlan();
                break;
        }
    }

    private void OnReportAsNonCoordinator(NodeId from, MemberReport report, Effects effects)
    {
        if (view.IsFromCoordinator(from, report.View))
            decisions.ReceiveFromCoordinator(report.Operator, effects);
        overview.OnMemberReport(from, report, effects);
    }

    /// <summary>
    /// Records a member's orphans: deleted resources that may still run. A report is either part of the member's full
    /// list, or a later change. A change needs a new plan, once all members have reported.
    /// </summary>
    private void OnOrphanReport(NodeId from, OrphanReport report)
    {
        overview.Reports.Orphans.Apply(from, report);
        if (report.IsChange && coordinator.Reports.AreComplete) coordinator.InvalidatePlan();
    }

    /// <summary>
    /// Answers a request for this node's member report. The coordinator also gets the confinement report, which lists
    /// the nodes that run no resource outside its <c>quorum-scope</c>. Any other requester is building its overview,
    /// and also gets the nodes that reach the witness.
    /// </summary>
    private void OnMemberReportWanted(NodeId from, MemberReportWanted request, Effects effects)
    {
        if (from == view.Coordinator) coordinator.Confinement.SendReport(effects);
        else SendWitnessClaimants(from, effects);
        effects.Send(from, coordinator.BuildMemberReport(request.View));
    }

    /// <summary>
    /// On the head, sends a member the nodes that reach the witness (the "claimants"). Without them, a dry run on that
    /// member would count the votes of a witness that is down.
    /// </summary>
    private void SendWitnessClaimants(NodeId to, Effects effects)
    {
        if (view is not { IsHead: true, Current.Level: >= FeatureLevel.SharedClaimants }) return;
        if (view is not { QuorumForecast.MembersReachingWitness: { } nodes }) return;
        if (view.Configuration.Quorum.Witness is not null) effects.Send(to, new WitnessClaimants(view.Id, nodes));
    }

    /// <summary>
    /// Whether a report names an action that has not been requested yet. It would wrongly complete that future action.
    /// </summary>
    private bool RefersToFutureAction(NodeId from, Message message) => message switch
    {
        ResourceReport report =>
            view.IsReportToThisHead(from, report.View) && report.Status.ActionId > coordinator.Actions.LastActionId,
        NodeReport report => view.IsReportToThisHead(from, report.View)
            && report.Statuses.Any(each => each.Status.ActionId > coordinator.Actions.LastActionId),
        _ => false,
    };
}
