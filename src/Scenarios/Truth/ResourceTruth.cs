using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A stretch of time in which a resource was active on a node; <paramref name="Until"/> is -1 while it is.
/// </summary>
public sealed record ActiveInterval(NodeId Node, long From, long Until);

/// <summary>A start that began on a node, while others might still run the resource.</summary>
public readonly record struct BegunStart(NodeId Node, NodeSet Others);

/// <summary>Where one resource is really active, and which nodes may still run it.</summary>
public sealed class ResourceTruth(int nodes)
{
    /// <summary>Intervals kept; a run that moves a resource more often keeps the last ones.</summary>
    private const int MaxIntervals = 4096;

    /// <summary>The exit code that says that no node can run it (OCF_ERR_CONFIGURED).</summary>
    private const int NotConfigured = 6;

    private readonly List<ActiveInterval> _intervals = [];
    private readonly int[] _failedIn = new int[nodes];
    private readonly int[] _failedSince = new int[nodes];
    private readonly int[] _failuresSince = new int[nodes];
    private readonly int[] _barredSince = new int[nodes];
    private readonly List<BegunStart> _starting = [];
    private long _lostAt = -1;
    private long _unavailable;
    private NodeSet _mayRunOn;
    private NodeSet _withoutStorage;
    private NodeSet _ending;
    private bool _hasMigrated;

    // From a start until the same node stops it: another that starts it meanwhile takes it over.
    private bool _isHeld;

    /// <summary>Where it runs, also if it has lost its storage.</summary>
    public NodeSet PresentOn { get; private set; }

    /// <summary>Where it runs and can do something, good or bad.</summary>
    public NodeSet ActiveOn { get; private set; }

    /// <summary>Where it is of use to a client: it is active, and its stop or demotion has not begun.</summary>
    internal NodeSet ServingOn => ActiveOn - _ending;

    /// <summary>
    /// The nodes that began to start it, and since then neither stopped it, nor looked and found it stopped, nor lost
    /// their power or its storage. As long as there is one of them, starting it elsewhere is a gamble.
    /// </summary>
    public NodeSet MayRunOn => _mayRunOn - _withoutStorage;

    /// <summary>The starts that began since a checker last looked.</summary>
    public IReadOnlyList<BegunStart> Starting => _starting;

    /// <summary>Where it is active, and a stop or a migration began since a checker last looked.</summary>
    public NodeSet Stopping { get; private set; }

    /// <summary>At some time it has failed or died, its agent has misbehaved, or it has begun to migrate.</summary>
    public bool IsDisturbed
    {
        get;
        set => (field, Disturbances) = (value, Disturbances + (value ? 1 : 0));
    }

    /// <summary>How often that was.</summary>
    internal int Disturbances { get; private set; }

    /// <summary>Where it has failed since a checker last looked.</summary>
    internal NodeSet NewlyFailedOn { get; private set; }

    /// <summary>The most nodes on which it has run at one time.</summary>
    public int MostCopies { get; private set; }

    /// <summary>The nodes on which it has ever begun to start, or has run.</summary>
    internal NodeSet StartedOn { get; private set; }

    /// <summary>The nodes on which it has ever failed.</summary>
    internal NodeSet FailedOn { get; private set; }

    /// <summary>Of the promoted role: where the agent has only recorded a demotion, so that the role goes on.</summary>
    internal NodeSet DemotedOnRecord { get; private set; }

    /// <summary>Those of them beside which another instance was promoted, with no stop ordered for them.</summary>
    internal NodeSet SwitchedOver { get; set; }

    /// <summary>Where it has begun behind the back of a cluster that was managing it.</summary>
    internal NodeSet Unordered { get; set; }

    /// <summary>Those of them where a probe has found it.</summary>
    internal NodeSet Probed { get; set; }

    /// <summary>Where it has begun or ended without the cluster, or its agent has lied, until a true answer.</summary>
    internal NodeSet Unnoticed { get; set; }

    public NodeId? Owner { get; private set; }

    public NodeId? PreviousOwner { get; private set; }

    /// <summary>
    /// It became active on a node although the one before did not stop it; until the next observation.
    /// </summary>
    public bool TakeoverNow { get; private set; }

    public int Failures { get; private set; }

    /// <summary>Its agent said that it can run nowhere.</summary>
    public bool IsHopeless { get; private set; }

    public IReadOnlyList<ActiveInterval> Intervals => _intervals;

    /// <summary>How long it has been active nowhere, all in all, since it first was.</summary>
    public long Unavailable(long now) => _unavailable + (_lostAt >= 0 ? now - _lostAt : 0);

    /// <summary>Whether it has been active, and is active nowhere now.</summary>
    internal bool IsUnavailable => _lostAt >= 0;

    /// <summary>Whether an action failed in this incarnation of the node, which may keep it off there.</summary>
    public bool HasFailedIn(NodeId node, int life) => _failedIn[node.Index] == life;

    /// <summary>The same since a boot of its machine.</summary>
    public bool HasFailedSince(NodeId node, int boot) => _failedSince[node.Index] == boot;

    /// <summary>A failure has banned it from the node until the next boot.</summary>
    internal void Bar(NodeId node, int boot) => _barredSince[node.Index] = boot;

    /// <param name="threshold">So many failures ban it too; zero for no limit.</param>
    internal bool IsBarred(NodeId node, int boot, int threshold) => IsHopeless || _barredSince[node.Index] == boot
        || (threshold > 0 && HasFailedSince(node, boot) && _failuresSince[node.Index] >= threshold);

    public void Failed(NodeId node, int life, int boot, int exitCode)
    {
        _failuresSince[node.Index] = HasFailedSince(node, boot) ? _failuresSince[node.Index] + 1 : 1;
        // OCF's hard errors: invalid arguments, no permission, not installed.
        if (exitCode is 2 or 4 or 5) Bar(node, boot);
        FailedOn += node;
        NewlyFailedOn += node;
        _failedSince[node.Index] = boot;
        Failures++;
        IsDisturbed = true;
        IsHopeless |= exitCode == NotConfigured;
        _failedIn[node.Index] = life;
    }

    public void StartBegins(NodeId node)
    {
        if (!_withoutStorage.Contains(node)) _starting.Add(new BegunStart(node, MayRunOn - Unordered - node));
        StartedOn += node;
        _mayRunOn += node;
        _ending -= node;
    }

    public void StopBegins(NodeId node) => Stopping |= ActiveOn & NodeSet.Of(node);

    /// <summary>Its stop begins, or the demotion that ends this role. A live migration is neither.</summary>
    internal void EndBegins(NodeId node) => _ending |= PresentOn & NodeSet.Of(node);

    /// <summary>A monitor has found it running, so a stop that has failed did not end it.</summary>
    /// <returns>False if no stop had begun there.</returns>
    internal bool CancelEnd(NodeId node)
    {
        var wasEnding = _ending.Contains(node);
        _ending -= node;
        return wasEnding;
    }

    /// <summary>It may become active on the target at any moment, and is so on one of the two until then.</summary>
    public void MoveBegins(NodeId source, NodeId target)
    {
        _starting.Add(new BegunStart(source, MayRunOn - source - target));
        _mayRunOn += target;
        _hasMigrated = true;
    }

    public void Started(NodeId node, long now)
    {
        PresentOn += node;
        StartedOn += node;
        MostCopies = Math.Max(MostCopies, PresentOn.Count);
        _mayRunOn += node;
        if (!_withoutStorage.Contains(node)) Activate(node, now);
    }

    private void Activate(NodeId node, long now)
    {
        if (ActiveOn.IsEmpty && _lostAt >= 0) _unavailable += now - _lostAt;
        _lostAt = -1;
        if (Owner is { } owner && owner != node)
        {
            if (_isHeld) TakeoverNow = true;
            PreviousOwner = owner;
        }

        Owner = node;
        _isHeld = true;
        ActiveOn += node;
        if (_intervals.Count == MaxIntervals) _intervals.RemoveAt(0);
        _intervals.Add(new ActiveInterval(node, now, -1));
    }

    public void Stopped(NodeId node, long now)
    {
        if (Owner == node) _isHeld = false;
        Released(node);
        Lost(node, now);
    }

    public void Released(NodeId node)
    {
        (_mayRunOn, Unordered, Probed) = (_mayRunOn - node, Unordered - node, Probed - node);
        ForgetDemotion(node);
    }

    internal void RecordDemotion(NodeId node) => DemotedOnRecord += node;

    internal void ForgetDemotion(NodeId node) =>
        (DemotedOnRecord, SwitchedOver) = (DemotedOnRecord - node, SwitchedOver - node);

    /// <summary>It runs there no longer, whatever ended it.</summary>
    public void Lost(NodeId node, long now)
    {
        PresentOn -= node;
        _ending -= node;
        Deactivate(node, now);
    }

    public void LostStorage(NodeId node, long now)
    {
        _withoutStorage += node;
        Deactivate(node, now);
    }

    /// <summary>What has not ended there meanwhile goes on as if nothing had been.</summary>
    public void GotStorage(NodeId node, long now)
    {
        _withoutStorage -= node;
        if (PresentOn.Contains(node) && !ActiveOn.Contains(node)) Activate(node, now);
    }

    private void Deactivate(NodeId node, long now)
    {
        if (!ActiveOn.Contains(node)) return;
        ActiveOn -= node;
        if (ActiveOn.IsEmpty) _lostAt = now;
        for (var i = _intervals.Count - 1; i >= 0; i--)
        {
            if (_intervals[i].Node != node || _intervals[i].Until >= 0) continue;
            _intervals[i] = _intervals[i] with { Until = now };
            break;
        }
    }

    public void Observed()
    {
        TakeoverNow = false;
        _starting.Clear();
        Stopping = NodeSet.Empty;
        NewlyFailedOn = NodeSet.Empty;
        if (_hasMigrated) IsDisturbed = true;
        _hasMigrated = false;
    }
}
