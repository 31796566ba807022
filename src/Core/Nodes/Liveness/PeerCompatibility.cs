using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides whether a peer's configuration and release are compatible with this node's, so that both can be members.
/// </summary>
/// <remarks>
/// Nodes apply a configuration change at different moments and must stay in contact meanwhile. So any difference is
/// tolerated for a while after a change, but only in a peer whose current incarnation was compatible before. That is
/// safe for two reasons. The components and the node numbers cannot change within an incarnation, so they still match.
/// And the other settings are checked where they matter: nodes form a view only if they agree on members and votes, and
/// follow a plan only if they agree on resources.
/// Outside that period, a peer is excluded if it differs in a <i>vital</i> setting, one on which all nodes must agree.
/// The upper bits of the configuration hash cover just those settings.
/// </remarks>
/// <param name="configurationHash">The hash of the <see cref="SettingList"/> of this node.</param>
internal sealed class PeerCompatibility(ulong configurationHash, TimingOptions timing)
{
    // The end of the period in which even vital differences are tolerated.
    private Instant _tolerateUntil;

    // The peers that were rejected for a vital difference, and whose configuration has not been accepted since.
    private NodeSet _excludedPeers;

    /// <summary>The protocol levels that this node speaks.</summary>
    public LevelRange SupportedLevels { get; set; }

    /// <summary>The hash of the <see cref="SettingList"/> of this node.</summary>
    public ulong ConfigurationHash => configurationHash;

    /// <summary>Applies a new configuration, and starts the period in which differences are tolerated.</summary>
    /// <returns>The time by which the other nodes must have applied it too.</returns>
    public Instant ApplyConfiguration(Instant now, ClusterConfiguration next)
    {
        // The period is extended under both the old and the new timing, so that the longer of the two applies.
        TolerateDifferences(now);
        configurationHash = SettingList.Of(next).Hash;
        timing = next.Timing;
        TolerateDifferences(now);
        Invariant.That(_tolerateUntil > now);
        return _tolerateUntil;
    }

    /// <summary>Tolerates differences for at least as long as a node may need to apply a change.</summary>
    public void TolerateDifferences(Instant now)
    {
        Invariant.That(timing.Token > TimeSpan.Zero);
        var timeToApplyChange = timing.TakeUp;
        var deadline = now + timeToApplyChange;
        if (deadline > _tolerateUntil) _tolerateUntil = deadline;
    }

    /// <summary>
    /// Returns whether the sender of a heartbeat is compatible, and raises events about any difference.
    /// </summary>
    /// <param name="lastCompatible">The last compatible heartbeat from that node.</param>
    /// <param name="localLevel">The protocol level in force on this node.</param>
    public bool CheckCompatible(
        Instant now, NodeId from, Heartbeat heartbeat, Heartbeat lastCompatible, int localLevel, Effects effects)
    {
        Invariant.That(SupportedLevels.Contains(localLevel));

        // An incarnation has been compatible before if the last compatible heartbeat is one of its own.
        var wasCompatible = lastCompatible.Incarnation == heartbeat.Incarnation;
        if (wasCompatible && heartbeat.Configuration != lastCompatible.Configuration)
        {
            // The peer has applied a change, which this node is probably about to apply too.
            TolerateDifferences(now);
            effects.Raise(new PeerReconfigured(from));
        }

        if (heartbeat.Configuration != configurationHash)
        {
            var isTemporary = wasCompatible && now < _tolerateUntil;
            var isExcluded = !isTemporary && !SettingList.AgreeOnVital(heartbeat.Configuration, configurationHash);

            // The event lets other components report the difference. IsPassing means temporary, and LowLevel is the
            // peer's level only if its release could use a newer one.
            var mustAdoptLevelFirst = MustAdoptLevelFirst(heartbeat, localLevel);
            var supportsNewerLevel = heartbeat.Newest > heartbeat.Level;
            effects.Raise(new PeerDiffers(from, heartbeat.Incarnation, IsKeptOut: isExcluded)
            {
                IsPassing = isTemporary,
                LowLevel = supportsNewerLevel ? heartbeat.Level : 0,
                OwnLevel = localLevel,
                Level = heartbeat.Level,
                Cluster = heartbeat.History?.Cluster ?? 0,
                Watchdog = heartbeat.Watchdog,
                IsPremature = mustAdoptLevelFirst,
                IsServing = heartbeat.History?.State == ServiceState.Serving,
            });
            if (isExcluded) _excludedPeers += from;
            if (isExcluded || mustAdoptLevelFirst) return false;
        }

        // The configuration is acceptable. If the peer was excluded before, what is known of its differences is
        // outdated.
        if (_excludedPeers.Contains(from))
        {
            _excludedPeers -= from;
            effects.Raise(new PeerReconfigured(from));
        }

        var levelMismatch = DescribeLevelMismatch(heartbeat, localLevel);
        var areLevelsCompatible = levelMismatch == "";
        if (areLevelsCompatible) return true;
        effects.Raise(new PeerDiffers(from, heartbeat.Incarnation, IsKeptOut: true, levelMismatch));
        return false;
    }

    /// <summary>
    /// Returns whether a new node must adopt this node's protocol level before it is accepted. A node with an empty
    /// store starts at the oldest level, at which heartbeats cannot report a watchdog. It adopts this node's level when
    /// it hears this node. If it joined a view before that, its watchdog would stay unknown, and it could not be fenced
    /// (scenario a-new-node-with-an-old-file-is-reset-by-its-pill). A node that already has a view is exempt, because
    /// it may never adopt a level.
    /// </summary>
    private static bool MustAdoptLevelFirst(Heartbeat heartbeat, int localLevel)
    {
        // Heartbeats report the watchdog from the level Identity on.
        var isBelowWatchdogLevel = localLevel >= FeatureLevel.Identity && heartbeat.Level < FeatureLevel.Identity;
        var hasNoView = heartbeat.Beacon == 0;
        var supportsLocalLevel = heartbeat.Newest >= localLevel;
        return isBelowWatchdogLevel && hasNoView && supportsLocalLevel;
    }

    /// <summary>
    /// Returns why the protocol levels are incompatible, or an empty string if they are not. A node that does not speak
    /// the level in force cannot be a member, and reports that itself.
    /// </summary>
    private string DescribeLevelMismatch(Heartbeat heartbeat, int localLevel)
    {
        if (!SupportedLevels.Contains(heartbeat.Level))
            return $"it is at protocol level {heartbeat.Level}, and this node speaks {SupportedLevels}";
        var peerLevels = new LevelRange(heartbeat.Oldest, heartbeat.Newest);
        return peerLevels.Contains(localLevel)
            ? ""
            : $"this node is at protocol level {localLevel}, and that one speaks {peerLevels}";
    }
}
