using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides whether a peer's configuration and release are compatible with this node's, so that both can be members.
/// </summary>
/// <remarks>
/// Nodes apply a configuration change at different moments and must stay in contact meanwhile, so differences are
/// tolerated for a while. An incarnation that was once compatible still has the same components and node numbers,
/// because these cannot change within an incarnation. Safety does not depend on how long other differences are
/// tolerated: a view requires equal members and votes, and a plan requires equal resources.
/// </remarks>
/// <param name="configuration">The hash of the <see cref="SettingList"/> of this node.</param>
internal sealed class Fitness(ulong configuration, TimingOptions timing)
{
    private Instant _changingUntil;
    private NodeSet _keptOut;

    /// <summary>The protocol levels that this node speaks.</summary>
    public LevelRange Speaks { get; set; }

    /// <summary>The hash of the <see cref="SettingList"/> of this node.</summary>
    public ulong Configuration => configuration;

    /// <summary>Applies a new configuration, and starts the period in which differences are tolerated.</summary>
    /// <returns>The time by which the other nodes must have applied it too.</returns>
    public Instant ApplyConfiguration(Instant now, ClusterConfiguration next)
    {
        TolerateDifferences(now);
        configuration = SettingList.Of(next).Hash;
        timing = next.Timing;
        TolerateDifferences(now);
        Invariant.That(_changingUntil > now);
        return _changingUntil;
    }

    /// <summary>Tolerates differences for at least as long as a node may need to apply a change.</summary>
    public void TolerateDifferences(Instant now)
    {
        Invariant.That(timing.Token > TimeSpan.Zero);
        if (now + timing.TakeUp > _changingUntil) _changingUntil = now + timing.TakeUp;
    }

    /// <summary>
    /// Returns whether the sender of a heartbeat is compatible, and raises events about any difference.
    /// </summary>
    /// <param name="last">The last compatible heartbeat from that node.</param>
    /// <param name="level">The protocol level in force on this node.</param>
    public bool IsFit(Instant now, NodeId from, Heartbeat heartbeat, Heartbeat last, int level, Effects effects)
    {
        Invariant.That(Speaks.Contains(level));

        // An incarnation has been compatible before if the last compatible heartbeat is one of its own.
        var wasFit = last.Incarnation == heartbeat.Incarnation;
        if (wasFit && heartbeat.Configuration != last.Configuration)
        {
            TolerateDifferences(now);
            effects.Raise(new PeerReconfigured(from));
        }

        if (heartbeat.Configuration != configuration)
        {
            var isPassing = wasFit && now < _changingUntil;
            var isKeptOut = !isPassing && !SettingList.AgreeOnVital(heartbeat.Configuration, configuration);
            var isPremature = IsPremature(heartbeat, level);
            effects.Raise(new PeerDiffers(from, heartbeat.Incarnation, isKeptOut)
            {
                IsPassing = isPassing, LowLevel = heartbeat.Newest > heartbeat.Level ? heartbeat.Level : 0,
                OwnLevel = level, Level = heartbeat.Level, Cluster = heartbeat.History?.Cluster ?? 0,
                Watchdog = heartbeat.Watchdog, IsPremature = isPremature,
                IsServing = heartbeat.History?.State == ServiceState.Serving,
            });
            if (isKeptOut) _keptOut += from;
            if (isKeptOut || isPremature) return false;
        }

        if (_keptOut.Contains(from))
        {
            _keptOut -= from;
            effects.Raise(new PeerReconfigured(from));
        }

        var reason = WhyUnfit(heartbeat, level);
        if (reason == "") return true;
        effects.Raise(new PeerDiffers(from, heartbeat.Incarnation, IsKeptOut: true, reason));
        return false;
    }

    /// <summary>
    /// Returns whether a new node must adopt our protocol level before it is accepted. A node with an empty store
    /// starts at the oldest level, which cannot report its watchdog, and adopts ours when it hears this node. A view
    /// agreed before that would leave its watchdog unknown and the node impossible to fence
    /// (a-new-node-with-an-old-file-is-reset-by-its-pill). A node that already has a view is exempt, because it may
    /// never adopt a level.
    /// </summary>
    private static bool IsPremature(Heartbeat heartbeat, int level) => level >= FeatureLevel.Identity
        && heartbeat is { Level: < FeatureLevel.Identity, Beacon: 0 } && heartbeat.Newest >= level;

    /// <summary>
    /// Returns why the protocol levels are incompatible, or an empty string if they are not. A node that does not speak
    /// the level in force cannot be a member, and reports that itself.
    /// </summary>
    private string WhyUnfit(Heartbeat heartbeat, int level)
    {
        if (!Speaks.Contains(heartbeat.Level))
            return $"it is at protocol level {heartbeat.Level}, and this node speaks {Speaks}";
        var theirs = new LevelRange(heartbeat.Oldest, heartbeat.Newest);
        return theirs.Contains(level) ? "" : $"this node is at protocol level {level}, and that one speaks {theirs}";
    }
}
