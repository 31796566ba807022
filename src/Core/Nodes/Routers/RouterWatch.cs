using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Monitors routers as pseudo-members (paper 4.2.1): this node pings each one, and reports its condition in the same
/// form as a peer's. A router has no vote, and membership does not know about it.
/// </summary>
/// <remarks>
/// This folder checks whether this node reaches its routers. <c>RouterWatch</c> is the component, and keeps a
/// <see cref="RouterState"/> with the ping results of each.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class RouterWatch(ClusterConfiguration configuration) : IComponent, IDescribed, IFindingSource
{
    private static readonly FindingKind Unreachable = new(
        "router-unreachable", "does not reach the router {router}{why}",
        "check the network between that node and the router");

    // Keeps the number of pings in a token within the range of an int, however long the token is.
    private const int MaxPingsInToken = 1 << 20;

    // Routers rate-limit their replies, so a short token must not speed up the pings.
    private static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(1);

    public static ComponentKind Kind { get; } = new("routers", "ping", Family: 36)
    {
        RunsOnRemoteNodes = true,
        Create = node => new RouterWatch(node.Configuration),
        // The requests and answers, the events that it receives, and the events that it raises.
        Messages = [WatchRouters.Wire, RoutersTold.Wire],
        Hears = [typeof(Reconfigured), typeof(CallEnded)],
        Raises = [typeof(RoutersCounted)],
        Tells = [typeof(RouterJudged)],
        Commands = [typeof(CallEnded)],
    };

    // The calls of the clients that have subscribed to changes of the routers' conditions.
    private readonly SortedSet<ClientCall> _watchers = [];
    private RouterState[] _routers = [];
    private long _lastPingId;
    private bool _isTimerSet;

    public IEnumerable<string> Warnings => this.GetFindingTexts();

    IEnumerable<Finding> IFindingSource.Findings =>
        from router in _routers
        where !router.IsReachable && router.Condition != PeerCondition.Unknown
        select Unreachable.About(router.Address, router.Fault == "" ? "" : $": {router.Fault}");

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started when configuration.Properties.Routers.Count > 0:
                ApplyConfiguration(input.Now, configuration, effects);
                break;
            case Reconfigured changed:
                ApplyConfiguration(input.Now, changed.Next, effects);
                break;
            case PingsDue:
                PingAll(input.Now, effects);
                break;
            case PingReply reply:
                OnPingReply(input.Now, reply, effects);
                break;
            case WatchRouters watch:
                OnWatchRouters(input.Now, watch, effects);
                break;
            case CallEnded ended:
                _watchers.Remove(ended.Call);
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        Invariant.That(_isTimerSet || _routers.Length == 0);
    }

    private void OnWatchRouters(Instant now, WatchRouters watch, Effects effects)
    {
        _watchers.Add(watch.Call);
        effects.Answer(watch.Call, CreateReportOfAllRouters(now), isLast: false);
    }

    public void Describe(StateText state)
    {
        foreach (var router in _routers) state.Add(router.Address, router.Condition.ToString());
    }

    private RoutersTold CreateReportOfAllRouters(Instant now) =>
        new([.. _routers.Select(router => router.GetEvidence(now))]);

    private void OnPingReply(Instant now, PingReply reply, Effects effects)
    {
        foreach (var router in _routers)
        {
            var before = router.Condition;
            router.OnReply(now, reply);
            if (router.Condition != before) ReportChange(router.GetEvidence(now), effects);
        }
    }

    private void ApplyConfiguration(Instant now, ClusterConfiguration cluster, Effects effects)
    {
        var addresses = cluster.Properties.Routers;
        var timing = cluster.Timing;
        Invariant.That(addresses.Count <= ClusterProperties.MaxRouters);

        // Keep the state of the routers that stay configured.
        _routers =
            [.. addresses.Select(address => Array.Find(_routers, old => old.Address == address) ?? new(address, now))];

        // A router counts as dead only after more pings than fit in the token timeout. Otherwise an outage that a long
        // token tolerates would still move the resources that depend on the routers. With fast detection, only the
        // minimum number of misses applies.
        var pingsInTokenRoundedUp = (timing.Token.Ticks - 1) / PingInterval.Ticks + 1;
        var pingsToOutlastToken = pingsInTokenRoundedUp + 1;
        var missesForToken = timing.UsesFastDetection ? 0 : (int)Math.Min(pingsToOutlastToken, MaxPingsInToken);
        foreach (var router in _routers)
            router.MissesUntilDead = Math.Max(RouterState.MinMissesUntilDead, missesForToken);
        if (!_isTimerSet && _routers.Length > 0) PingAll(now, effects);
    }

    private void PingAll(Instant now, Effects effects)
    {
        Invariant.That(_isTimerSet || _routers.Length > 0);
        foreach (var router in _routers)
        {
            var before = router.Condition;
            _lastPingId++;
            router.OnPingSent(now, _lastPingId);
            if (router.Condition != before) ReportChange(router.GetEvidence(now), effects);
            effects.Ask(new PingCall(_lastPingId, router.Address, PingInterval));
        }

        _isTimerSet = _routers.Length > 0;
        if (_isTimerSet) effects.After(PingInterval, new PingsDue());

        // Report the count only once every router has been judged. Null means that no routers are configured.
        if (_routers.Any(router => router.Condition == PeerCondition.Unknown)) return;
        int? reachableCount = _routers.Length > 0 ? _routers.Count(router => router.IsReachable) : null;
        effects.Raise(new RoutersCounted(reachableCount));
    }

    private void ReportChange(PeerEvidence evidence, Effects effects)
    {
        Invariant.That(evidence.Condition != PeerCondition.Unknown);
        effects.Raise(new RouterJudged(evidence));
        foreach (var watcher in _watchers) effects.Answer(watcher, new RoutersTold([evidence]), isLast: false);
    }
}
