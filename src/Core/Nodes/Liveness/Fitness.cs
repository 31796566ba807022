using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>Whether a node with that configuration and release can be a member beside this one.</summary>
/// <remarks>
/// Nodes apply a change at different moments, and stay in contact meanwhile. An incarnation that was fit once still has
/// the same components and numbers of nodes, because these cannot change within an incarnation. No safety rests on how
/// long other differences are borne: a view needs equal members and votes, and a plan needs equal resources.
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

    /// <returns>By when the other nodes must have applied it too.</returns>
    public Instant Take(Instant now, ClusterConfiguration next)
    {
        BearDifferences(now);
        (configuration, timing) = (SettingList.Of(next).Hash, next.Timing);
        BearDifferences(now);
        Invariant.That(_changingUntil > now);
        return _changingUntil;
    }

    public void BearDifferences(Instant now)
    {
        Invariant.That(timing.Token > TimeSpan.Zero);
        if (now + timing.TakeUp > _changingUntil) _changingUntil = now + timing.TakeUp;
    }

    /// <param name="last">The last heartbeat of that node that was fit.</param>
    /// <param name="level">The one that is in force here.</param>
    public bool IsFit(Instant now, NodeId from, Heartbeat heartbeat, Heartbeat last, int level, Effects effects)
    {
        Invariant.That(Speaks.Contains(level));
        var wasFit = last.Incarnation == heartbeat.Incarnation;
        if (wasFit && heartbeat.Configuration != last.Configuration)
        {
            BearDifferences(now);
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

        if (WhyUnfit(heartbeat, level) is not { Length: > 0 } reason) return true;
        effects.Raise(new PeerDiffers(from, heartbeat.Incarnation, true, reason));
        return false;
    }

    /// <summary>
    /// A node with an empty store starts at the oldest level, which cannot name its watchdog, and adopts ours when it
    /// receives this node. A view agreed before that would leave its watchdog in doubt, and the node unfenceable
    /// (a-new-node-with-an-old-file-is-reset-by-its-pill). One that has a view may never adopt a level.
    /// </summary>
    private static bool IsPremature(Heartbeat heartbeat, int level) => level >= FeatureLevel.Identity
        && heartbeat is { Level: < FeatureLevel.Identity, Beacon: 0 } && heartbeat.Newest >= level;

    /// <summary>A node that does not speak the level in force cannot be a member, and says so itself.</summary>
    private string WhyUnfit(Heartbeat heartbeat, int level)
    {
        if (!Speaks.Contains(heartbeat.Level))
            return $"it is at protocol level {heartbeat.Level}, and this node speaks {Speaks}";
        var theirs = new LevelRange(heartbeat.Oldest, heartbeat.Newest);
        return theirs.Contains(level) ? "" : $"this node is at protocol level {level}, and that one speaks {theirs}";
    }
}
