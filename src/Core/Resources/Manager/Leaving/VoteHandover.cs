using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Holds leaving members back, in one view, until the deciding vote has been handed over to the staying members (paper
/// 4.2.4). The deciding vote is the one that breaks a tie between two halves. Without the handover, the staying members
/// would lose their quorum when the tie-breaking node leaves, or if a witness fails just then
/// (scenario <c>a-planned-reboot-of-the-tie-breaker-stops-no-service</c>).
/// </summary>
internal sealed class VoteHandover(ManagerView view)
{
    /// <summary>A handover needs the disk of each member, and one that stalls must not prevent a shutdown.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    // The members to which the last handover was requested; empty before the first.
    private NodeSet _lastRecipients;
    private bool _isInProgress;
    private bool _isOverdue;

    /// <summary>
    /// Returns whether the leaving members must wait, and begins the handover if it is needed and possible.
    /// </summary>
    /// <param name="remaining">The members of the next view.</param>
    /// <param name="recipients">The members of the next view that are not leaving too.</param>
    public bool MustDelayLeave(NodeSet remaining, NodeSet recipients, Effects effects)
    {
        // Delay nothing after the timeout, or if there is no quorum to keep. Rules is null if only the plain majority
        // or two-node applies, and then there is no deciding vote.
        if (_isOverdue || view is not { LastQuorumDecision.Quorate: true, QuorumForecast.Rules: { } rules })
            return false;
        if (_isInProgress) return true;
        if (remaining.Contains(view.Members & view.Configuration.MemberNodes)) return false; // Only remote nodes leave.
        if (recipients == _lastRecipients) return false; // This handover has been tried already.
        var keepsQuorumWithoutHandover = rules.PredictNextRuling(remaining).Outcome == QuorumOutcome.Won;
        if (keepsQuorumWithoutHandover || !rules.CanHandOverTo(recipients)) return false;
        var isFirstHandover = _lastRecipients.IsEmpty; // One timeout covers all handovers of the view.
        if (isFirstHandover) effects.After(Timeout, new HandoverOverdue(view.Id));
        _lastRecipients = recipients;
        effects.Raise(new HandoverWanted(view.Id, recipients));
        _isInProgress = true;
        return true;
    }

    /// <summary>
    /// Handles the completion or the timeout of the handover. Returns true if the event ends the wait.
    /// </summary>
    public bool TryEndWait(Event @event)
    {
        if (@event is HandoverDone done && done.View == view.Id) _isInProgress = false;
        else if (@event is HandoverOverdue overdue && overdue.View == view.Id) _isOverdue = true;
        else return false;
        return true;
    }
}

/// <summary>The timeout of a <see cref="VoteHandover"/>, after which the leaving members go without it.</summary>
internal sealed record HandoverOverdue(ViewId View) : Alarm;
