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
/// <see cref="Router"/> with the ping results of each.
/// </remarks>
public sealed class RouterWatch(ClusterConfiguration configuration) : IComponent, IDescribed, IInspected
{
    private static readonly FindingKind Unreachable = new(
        "router-unreachable", "does not reach the router {router}{why}",
        "check the network between that node and the router");

    // Keeps the number of pings in a token within the range of an int, however long the token is.
    private const int MaxPingsInToken = 1 << 20;

    // Routers rate-limit their replies, so a short token must not speed up the pings.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    public static ComponentKind Kind { get; } = new("routers", "ping", Family: 36)
    {
        RunsOnRemoteNodes = true,
        Create = node => new RouterWatch(node.Configuration),
        Messages = [WatchRouters.Wire, RoutersTold.Wire],
        Hears = [typeof(Reconfigured), typeof(CallEnded)],
        Raises = [typeof(RoutersCounted)],
        Tells = [typeof(RouterJudged)],
        Commands = [typeof(CallEnded)],
    };

    private readonly SortedSet<ClientCall> _watchers = [];
    private Router[] _routers = [];
    private long _lastCall;
    private bool _isArmed;

    public IEnumerable<string> Warnings => this.Texts();

    IEnumerable<Finding> IInspected.Findings =>
        from router in _routers
        where !router.IsReached && router.Condition != PeerCondition.Unknown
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
                Ping(input.Now, effects);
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

        Invariant.That(_isArmed || _routers.Length == 0);
    }

    private void OnWatchRouters(Instant now, WatchRouters watch, Effects effects)
    {
        _watchers.Add(watch.Call);
        effects.Answer(watch.Call, All(now), isLast: false);
    }

    public void Describe(StateText state)
    {
        foreach (var router in _routers) state.Add(router.Address, router.Condition.ToString());
    }

    private RoutersTold All(Instant now) => new([.. _routers.Select(router => router.EvidenceAt(now))]);

    private void OnPingReply(Instant now, PingReply reply, Effects effects)
    {
        foreach (var router in _routers)
        {
            var before = router.Condition;
            router.OnReply(now, reply);
            if (router.Condition != before) Report(router.EvidenceAt(now), effects);
        }
    }

    private void ApplyConfiguration(Instant now, ClusterConfiguration cluster, Effects effects)
    {
        var addresses = cluster.Properties.Routers;
        var timing = cluster.Timing;
        Invariant.That(addresses.Count <= ClusterProperties.MaxRouters);

        // Keep the state of the routers that stay configured.
        _routers = [.. addresses.Select(each => Array.Find(_routers, old => old.Address == each) ?? new(each, now))];

        // A router counts as dead only after more pings than fit in the token timeout. Otherwise an outage that a long
        // token tolerates would still move the resources that depend on the routers.
        var pingsToOutlastToken = (timing.Token.Ticks - 1) / Interval.Ticks + 2;
        var inToken = timing.DetectsFast ? 0 : (int)Math.Min(pingsToOutlastToken, MaxPingsInToken);
        foreach (var router in _routers) router.MissedToDie = Math.Max(Router.LeastMissedToDie, inToken);
        if (!_isArmed && _routers.Length > 0) Ping(now, effects);
    }

    private void Ping(Instant now, Effects effects)
    {
        Invariant.That(_isArmed || _routers.Length > 0);
        foreach (var router in _routers)
        {
            var before = router.Condition;
            _lastCall++;
            router.OnAsked(now, _lastCall);
            if (router.Condition != before) Report(router.EvidenceAt(now), effects);
            effects.Ask(new PingCall(_lastCall, router.Address, Interval));
        }

        _isArmed = _routers.Length > 0;
        if (_isArmed) effects.After(Interval, new PingsDue());
        if (_routers.Any(router => router.Condition == PeerCondition.Unknown)) return;
        int? reachableCount = _routers.Length > 0 ? _routers.Count(router => router.IsReached) : null;
        effects.Raise(new RoutersCounted(reachableCount));
    }

    private void Report(PeerEvidence evidence, Effects effects)
    {
        Invariant.That(evidence.Condition != PeerCondition.Unknown);
        effects.Raise(new RouterJudged(evidence));
        foreach (var watcher in _watchers) effects.Answer(watcher, new RoutersTold([evidence]), isLast: false);
    }
}
