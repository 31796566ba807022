using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A period in which a resource was active on a node. <paramref name="Until"/> is -1 while it still is.
/// </summary>
public sealed record ActiveInterval(NodeId Node, long From, long Until);

/// <summary>
/// A start that began on <paramref name="Node"/>. <paramref name="Others"/> are the other nodes that might still have
/// been running the resource at that moment.
/// </summary>
public readonly record struct BegunStart(NodeId Node, NodeSet Others);

/// <summary>
/// The true state of one resource, independent of what the cluster believes: where it is active, where it may still be
/// running, and where it has failed. The test environment updates it, and checkers read it.
/// </summary>
/// <remarks>
/// The checkers run after each event, and then <see cref="Observed"/> resets what describes only that event. A node
/// "loses its storage" when it is cut off from the shared disks: the resource may go on running there, but is harmless.
/// The promoted role of a resource has its own <c>ResourceTruth</c>, in which start means promote and stop demote.
/// </remarks>
public sealed class ResourceTruth(int nodes)
{
    /// <summary>Only this many of the latest intervals are kept.</summary>
    private const int MaxIntervals = 4096;

    /// <summary>The exit code that means that no node can run the resource (OCF_ERR_CONFIGURED).</summary>
    private const int NotConfiguredExitCode = 6;

    private readonly List<ActiveInterval> _intervals = [];

    // The next four arrays are indexed by node. Zero means never.

    // The daemon's incarnation in which an action last failed.
    private readonly int[] _failedInIncarnation = new int[nodes];

    // The machine's boot in which an action last failed, and the number of failures in that boot.
    private readonly int[] _failedInBoot = new int[nodes];
    private readonly int[] _failureCountInBoot = new int[nodes];

    // The machine's boot in which a failure last banned the resource from the node.
    private readonly int[] _bannedInBoot = new int[nodes];

    private readonly List<BegunStart> _starting = [];

    // When the current outage began (-1 if there is none), and the total length of the earlier ones, in ticks.
    private long _outageStartedAt = -1;
    private long _pastOutageTicks;

    // Like MayRunOn, but including the nodes that have lost their storage.
    private NodeSet _mayRunOnIgnoringStorage;
    private NodeSet _withoutStorage;

    // The nodes on which a stop or demotion has begun.
    private NodeSet _stopOrDemotionBegunOn;

    // Whether a live migration has begun since the checkers last ran.
    private bool _hasMigrated;

    // True from a start until the same node stops the resource. A start on another node meanwhile is a takeover.
    private bool _isHeldByOwner;

    /// <summary>The nodes on which the resource runs, even if they have lost their storage.</summary>
    public NodeSet PresentOn { get; private set; }

    /// <summary>The nodes on which the resource runs and has its storage, so that it can do work or harm.</summary>
    public NodeSet ActiveOn { get; private set; }

    /// <summary>
    /// The nodes on which the resource is usable by clients: it is active, and its stop or demotion has not begun.
    /// </summary>
    internal NodeSet ServingOn => ActiveOn - _stopOrDemotionBegunOn;

    /// <summary>
    /// The nodes that began to start the resource, and since then have not stopped it, probed it as stopped, or lost
    /// their power or its storage. While any such node exists, starting the resource elsewhere is unsafe.
    /// </summary>
    public NodeSet MayRunOn => _mayRunOnIgnoringStorage - _withoutStorage;

    /// <summary>The starts that began since the checkers last ran.</summary>
    public IReadOnlyList<BegunStart> Starting => _starting;

    /// <summary>
    /// The nodes on which the resource is active and a stop or migration began since the checkers last ran.
    /// </summary>
    public NodeSet Stopping { get; private set; }

    /// <summary>Whether the resource has ever failed, died or begun to migrate, or its agent has misbehaved.</summary>
    public bool IsDisturbed
    {
        get;
        set
        {
            field = value;
            if (value) DisturbanceCount++;
        }
    }

    /// <summary>How many times <c>IsDisturbed</c> was set.</summary>
    internal int DisturbanceCount { get; private set; }

    /// <summary>The nodes on which the resource has failed since the checkers last ran.</summary>
    internal NodeSet NewlyFailedOn { get; private set; }

    /// <summary>The most nodes on which it has run at one time.</summary>
    public int MostCopies { get; private set; }

    /// <summary>The nodes on which it has ever begun to start, or has run.</summary>
    internal NodeSet StartedOn { get; private set; }

    /// <summary>The nodes on which it has ever failed.</summary>
    internal NodeSet FailedOn { get; private set; }

    /// <summary>
    /// For the promoted role, the nodes on which the agent has noted a demotion without carrying it out yet. The
    /// instance there is still promoted.
    /// </summary>
    internal NodeSet DemotedOnRecord { get; private set; }

    /// <summary>
    /// The nodes of <c>DemotedOnRecord</c> for which no stop was requested when another instance was promoted.
    /// </summary>
    internal NodeSet SwitchedOver { get; set; }

    /// <summary>
    /// The nodes on which the resource was started outside the cluster's control while the cluster was managing it.
    /// </summary>
    internal NodeSet StartedExternallyOn { get; set; }

    /// <summary>The nodes of <see cref="StartedExternallyOn"/> on which a probe has found the resource.</summary>
    internal NodeSet FoundByProbeOn { get; set; }

    /// <summary>
    /// The nodes on which the resource started or ended without the cluster, or its agent reported a false result. A
    /// node stays here until the agent gives a true answer.
    /// </summary>
    internal NodeSet UnnoticedChangeOn { get; set; }

    /// <summary>The node on which the resource last became active.</summary>
    public NodeId? Owner { get; private set; }

    public NodeId? PreviousOwner { get; private set; }

    /// <summary>
    /// Whether, since the checkers last ran, the resource became active on a node although the previous owner did not
    /// stop it.
    /// </summary>
    public bool TakeoverNow { get; private set; }

    /// <summary>The number of failed actions on all nodes.</summary>
    public int Failures { get; private set; }

    /// <summary>Whether the agent has reported that the resource can run on no node.</summary>
    public bool IsHopeless { get; private set; }

    public IReadOnlyList<ActiveInterval> Intervals => _intervals;

    /// <summary>
    /// Returns the total time for which the resource has been active nowhere, since it was first active.
    /// </summary>
    public long Unavailable(long now) => _pastOutageTicks + (_outageStartedAt >= 0 ? now - _outageStartedAt : 0);

    /// <summary>Whether it has been active, and is active nowhere now.</summary>
    internal bool IsUnavailable => _outageStartedAt >= 0;

    /// <summary>
    /// Returns whether an action failed in incarnation <paramref name="life"/> of the node. Such a failure may keep the
    /// resource off the node.
    /// </summary>
    public bool HasFailedIn(NodeId node, int life) => _failedInIncarnation[node.Index] == life;

    /// <summary>Returns whether an action has failed on the node since that boot of its machine.</summary>
    public bool HasFailedSince(NodeId node, int boot) => _failedInBoot[node.Index] == boot;

    /// <summary>Records that a failure has banned the resource from the node until the next boot.</summary>
    internal void Ban(NodeId node, int boot) => _bannedInBoot[node.Index] = boot;

    /// <summary>Returns whether failures keep the resource off the node during this boot.</summary>
    /// <param name="threshold">The number of failures that also bans the resource, or zero for no limit.</param>
    internal bool IsBanned(NodeId node, int boot, int threshold) => IsHopeless || _bannedInBoot[node.Index] == boot
        || (threshold > 0 && CountFailures(node, boot) >= threshold);

    /// <summary>Returns how many actions have failed on the node since that boot of its machine.</summary>
    internal int CountFailures(NodeId node, int boot) =>
        HasFailedSince(node, boot) ? _failureCountInBoot[node.Index] : 0;

    /// <summary>Records that an action has failed on the node.</summary>
    /// <param name="life">The incarnation of the node's daemon.</param>
    /// <param name="boot">The number of the machine's boot.</param>
    public void Failed(NodeId node, int life, int boot, int exitCode)
    {
        _failureCountInBoot[node.Index] = CountFailures(node, boot) + 1;
        // OCF's hard errors: invalid arguments, no permission, not installed.
        if (exitCode is 2 or 4 or 5) Ban(node, boot);
        FailedOn += node;
        NewlyFailedOn += node;
        _failedInBoot[node.Index] = boot;
        Failures++;
        IsDisturbed = true;
        IsHopeless |= exitCode == NotConfiguredExitCode;
        _failedInIncarnation[node.Index] = life;
    }

    /// <summary>Records that a start has begun on the node.</summary>
    public void StartBegins(NodeId node)
    {
        // A start without storage can do no harm. An instance that was started outside the cluster's control does not
        // count among the others.
        if (!_withoutStorage.Contains(node)) _starting.Add(new BegunStart(node, MayRunOn - StartedExternallyOn - node));
        StartedOn += node;
        _mayRunOnIgnoringStorage += node;
        _stopOrDemotionBegunOn -= node;
    }

    /// <summary>Adds the node to <see cref="Stopping"/>, if the resource is active there.</summary>
    public void StopBegins(NodeId node) => Stopping |= ActiveOn & NodeSet.Of(node);

    /// <summary>
    /// Removes the node from <see cref="ServingOn"/>, because a stop has begun there, or the demotion that ends this
    /// role. Unlike <see cref="StopBegins"/>, this does not apply to a live migration.
    /// </summary>
    internal void MarkNotServing(NodeId node) => _stopOrDemotionBegunOn |= PresentOn & NodeSet.Of(node);

    /// <summary>Records that a monitor has found the resource running, so that a failed stop did not end it.</summary>
    /// <returns>False if no stop had begun there.</returns>
    internal bool MarkServingAgain(NodeId node)
    {
        var wasEnding = _stopOrDemotionBegunOn.Contains(node);
        _stopOrDemotionBegunOn -= node;
        return wasEnding;
    }

    /// <summary>
    /// Records the beginning of a live migration. The resource may become active on the target at any moment, and is
    /// always active on one of the two nodes.
    /// </summary>
    public void MoveBegins(NodeId source, NodeId target)
    {
        // The migration is recorded as a start on the source. Neither of its two nodes counts among the others.
        _starting.Add(new BegunStart(source, MayRunOn - source - target));
        _mayRunOnIgnoringStorage += target;
        _hasMigrated = true;
    }

    /// <summary>Records that the resource now runs on the node.</summary>
    public void Started(NodeId node, long now)
    {
        PresentOn += node;
        StartedOn += node;
        MostCopies = Math.Max(MostCopies, PresentOn.Count);
        _mayRunOnIgnoringStorage += node;
        if (!_withoutStorage.Contains(node)) Activate(node, now);
    }

    private void Activate(NodeId node, long now)
    {
        if (ActiveOn.IsEmpty && _outageStartedAt >= 0) _pastOutageTicks += now - _outageStartedAt;
        _outageStartedAt = -1;
        if (Owner is { } owner && owner != node)
        {
            if (_isHeldByOwner) TakeoverNow = true;
            PreviousOwner = owner;
        }

        Owner = node;
        _isHeldByOwner = true;
        ActiveOn += node;
        if (_intervals.Count == MaxIntervals) _intervals.RemoveAt(0);
        _intervals.Add(new ActiveInterval(node, now, Until: -1));
    }

    /// <summary>Records a successful stop on the node, after which a start elsewhere is not a takeover.</summary>
    public void Stopped(NodeId node, long now)
    {
        if (Owner == node) _isHeldByOwner = false;
        Released(node);
        Lost(node, now);
    }

    /// <summary>Records that the node is known not to run the resource, so that a start elsewhere is safe.</summary>
    public void Released(NodeId node)
    {
        _mayRunOnIgnoringStorage -= node;
        StartedExternallyOn -= node;
        FoundByProbeOn -= node;
        ForgetDemotion(node);
    }

    internal void RecordDemotion(NodeId node) => DemotedOnRecord += node;

    internal void ForgetDemotion(NodeId node)
    {
        DemotedOnRecord -= node;
        SwitchedOver -= node;
    }

    /// <summary>Records that the resource no longer runs on the node, for whatever reason.</summary>
    public void Lost(NodeId node, long now)
    {
        PresentOn -= node;
        _stopOrDemotionBegunOn -= node;
        Deactivate(node, now);
    }

    public void LostStorage(NodeId node, long now)
    {
        _withoutStorage += node;
        Deactivate(node, now);
    }

    /// <summary>
    /// Records that the node has its storage back. If the resource has not ended meanwhile, it is active again.
    /// </summary>
    public void GotStorage(NodeId node, long now)
    {
        _withoutStorage -= node;
        if (PresentOn.Contains(node) && !ActiveOn.Contains(node)) Activate(node, now);
    }

    private void Deactivate(NodeId node, long now)
    {
        if (!ActiveOn.Contains(node)) return;
        ActiveOn -= node;
        if (ActiveOn.IsEmpty) _outageStartedAt = now;
        for (var i = _intervals.Count - 1; i >= 0; i--)
        {
            if (_intervals[i].Node != node || _intervals[i].Until >= 0) continue;
            _intervals[i] = _intervals[i] with { Until = now };
            break;
        }
    }

    /// <summary>Resets the values that describe only the last event. Called after the checkers have run.</summary>
    public void Observed()
    {
        TakeoverNow = false;
        _starting.Clear();
        Stopping = NodeSet.Empty;
        NewlyFailedOn = NodeSet.Empty;
        // A disturbance can justify a migration. It is set only after the check, or a migration would justify itself.
        if (_hasMigrated) IsDisturbed = true;
        _hasMigrated = false;
    }
}
