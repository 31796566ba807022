using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Implements <c>no-quorum-policy: fence</c> (paper 4.4.3): a node that has lost its quorum has its own power cut. No
/// recovery depends on that, because the partition with quorum still fences the node.
/// </summary>
/// <remarks>A node that never had quorum in this incarnation stays on, or no cluster could boot node by node.</remarks>
internal sealed class QuorumLossHandler(ManagerView view)
{
    private static readonly FindingKind OnlyZoneQuorum = new(
        "only-zone-quorum",
        "has the quorum of the zone {zone}, but not the cluster's: resources with that quorum-scope keep running, "
        + "and none is started or recovered",
        "start or reconnect the nodes of the other zones");

    private bool _wasQuorateAtLastDecision;

    // Numbers the losses of quorum, so that the timer of an earlier one is ignored.
    private long _lossNumber;

    /// <summary>
    /// The delay before self-fencing: two grace periods for a lost node (<c>Timing.Patience</c>), plus the time to
    /// agree on a view. It allows for several views to form, and for a configuration change that restarts all nodes.
    /// </summary>
    private TimeSpan SelfFenceDelay => 2 * view.Configuration.Timing.Patience + view.Configuration.Timing.Consensus;

    private bool IsFencePolicyActive =>
        view.Configuration.Properties is { NoQuorumPolicy: NoQuorumPolicy.Fence, IsFencingDisarmed: false };

    public void OnQuorumDecided(Effects effects)
    {
        Invariant.That(view.Current is not null);
        // The quorum is not decided yet, so wait for the final decision.
        if (view.LastQuorumDecision is { IsPending: true }) return;
        if (_wasQuorateAtLastDecision && !view.MayAct && IsFencePolicyActive)
        {
            _lossNumber++;
            effects.After(SelfFenceDelay, new SelfFenceDue(_lossNumber, Attempt: 0));
        }
        _wasQuorateAtLastDecision = view.MayAct;
    }

    /// <summary>
    /// Tries to power this node off. Each attempt uses the node's next fencing level (a set of devices that fence it
    /// together), and sets the timer again. If the node still runs when that timer fires, the attempt has failed.
    /// </summary>
    public void OnSelfFenceDue(SelfFenceDue due, Effects effects)
    {
        Invariant.That(due.Loss <= _lossNumber);
        var isTimerOfEarlierLoss = due.Loss != _lossNumber;
        var hasRegainedQuorum = _wasQuorateAtLastDecision;
        if (isTimerOfEarlierLoss || hasRegainedQuorum || !IsFencePolicyActive) return;

        // Only levels that cut the power count. A watchdog needs no request: it resets a node without quorum by itself.
        var level = view.Configuration.LevelsOf(view.Self)
            .Where(each => each.Devices.All(device => device is { IsWatchdog: false, Cuts: FencingScope.Power }))
            .ElementAtOrDefault(due.Attempt);
        if (level is null) return; // No level is left to try.

        // Call only the level's power switches, and skip its heuristics. A heuristic is a test that keeps an isolated
        // node from fencing healthy peers. It must not keep that node from fencing itself.
        foreach (var device in level.FencingSwitches)
            effects.Ask(
                new PowerCall(due.Loss, device, view.Self, PowerAction.Off, device.Timeout),
                staleAfter: view.Configuration.Timing.Token);
        effects.After(level.Timeout, due with { Attempt = due.Attempt + 1 });
    }

    /// <summary>
    /// The findings (notices in the status) for a partition that lacks the cluster's quorum: one for each zone whose
    /// own quorum the partition still has.
    /// </summary>
    public IEnumerable<Finding> Findings =>
        from zone in ZoneQuorum.GetOrCreate(view.Configuration).ScopedGroups.Select(each => each.QuorumScope).Distinct()
        where !view.MayAct && view.Configuration.MemberNodes.Contains(view.Self)
            && ZoneQuorum.GetOrCreate(view.Configuration).IsQuorate(zone, view.Members, hasClusterQuorum: false)
        select OnlyZoneQuorum.About(zone);
}
