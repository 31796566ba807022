using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Exempts an action based on a decision that was correct when it was made, but is now outdated.</summary>
/// <remarks>
/// Each <c>Excuses…</c> method calls <c>truth.Exempts</c> last, because that call counts the exemption as used. It
/// returns false if the run does not allow this exemption.
/// </remarks>
internal static class StaleDecisionExemption
{
    public static Exemption Definition { get; } = new(
        "stale-decision",
        "A node acts on what was decided before a command, a commit or the loss of quorum reached it: in an earlier "
        + "view, for the one or two tokens that a disk may hold an action back, or as it resumes from a pause.");

    /// <summary>
    /// Excuses, for invariant L3 (operators-answered), a node that acts in a view from before the command.
    /// </summary>
    public static bool ExcusesEarlierView(ITruth truth, bool isInEarlierView) =>
        isInEarlierView && truth.Exempts(Definition, "L3");

    /// <summary>
    /// Excuses, for invariant S3 (single-dc), a start just after a loss of quorum, because a slow disk may delay a
    /// start for up to a token. <paramref name="quorateAt"/> is when the node last had quorum; null if it never had.
    /// </summary>
    public static bool ExcusesStartWithoutQuorum(ITruth truth, long? quorateAt) =>
        truth.Now - quorateAt <= truth.Cluster.Timing.Token.Ticks
        && truth.Cluster.Properties.NoQuorumPolicy != NoQuorumPolicy.Ignore && truth.Exempts(Definition);

    /// <summary>
    /// Excuses, for invariant S17 (constraints-hold), an action if a fault or command has occurred since the
    /// coordinator requested the action.
    /// </summary>
    public static bool ExcusesOrder(IServiceTruth truth, ActionRequest request) =>
        truth.LastFaultAt >= request.At && truth.Exempts(Definition);

    /// <summary>
    /// Excuses, for invariant S17 (constraints-hold), a start whose request has waited for more than a token on a node
    /// that has just resumed (scenario <c>a-paused-node-carries-out-a-start-that-was-waiting</c>).
    /// </summary>
    public static bool ExcusesStartAfterPause(IServiceTruth truth, StartedAction start)
    {
        var token = truth.Cluster.Timing.Token.Ticks;
        var hasRequestWaited = start.Order.At != 0 && truth.Now - start.Order.At > token;
        var hasJustResumed = truth.Now - truth.SoundSince(start.Node) <= token;
        return hasRequestWaited && hasJustResumed && truth.Exempts(Definition);
    }

    /// <summary>
    /// Excuses, for invariant S15 (no-forbidden-start), a start that may have been decided before the ticket change,
    /// ban or disable was committed.
    /// </summary>
    public static bool ExcusesStart(IServiceTruth truth, ActionRequest request, Prohibition prohibition) =>
        MayPrecedeProhibition(truth, request, prohibition) && truth.Exempts(Definition);

    /// <summary>
    /// Returns whether the coordinator may have decided on the requested action before the prohibition was committed.
    /// </summary>
    public static bool MayPrecedeProhibition(IServiceTruth truth, ActionRequest request, Prohibition prohibition)
    {
        // If the two happened in different views, the order of the views decides.
        var viewComparison = request.View.CompareTo(prohibition.View);
        if (viewComparison != 0) return viewComparison < 0;

        // Within one view, compare the times. A healthy coordinator sends a request at most two tokens after deciding
        // on it. One that was frozen or had a stalled disk in that time may have decided much earlier.
        var earliestDecisionTime = request.At - 2 * truth.Cluster.Timing.Token.Ticks;
        var wasProhibitedEarlier = prohibition.Since < earliestDecisionTime;
        var isCertainlyDecidedLater = wasProhibitedEarlier && WasCoordinatorHealthyThroughout();
        return !isCertainlyDecidedLater;

        bool WasCoordinatorHealthyThroughout() => truth.SoundSince(request.From) < earliestDecisionTime;
    }
}
