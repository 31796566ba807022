using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Hands resources over cleanly when a member is lagging, which means that it cannot apply a committed revision.
/// </summary>
/// <remarks>
/// If the revision changes addresses or vital settings (those that all members must share), the view splits into the
/// lagging nodes and the others, and the side without quorum would be fenced. To avoid that, the nodes of that side
/// leave beforehand. For example, if n1 and n2 apply the revision and n3 cannot, then n3 leaves
/// (scenario `a-member-that-cannot-follow-a-change-hands-over`). Each leaving node stops its own resources, because a
/// coordinator cannot plan for nodes that run different configurations.
/// </remarks>
internal sealed class ConfigurationSplitHandover(ChangeContext context, RevisionFollower follower)
{
    /// <summary>How long to wait before leaving, because the lagging node may be about to catch up.</summary>
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(4);

    /// <summary>
    /// The time limit of a handover. Nothing is recovered during it, so a node whose stops fail or hang is excluded
    /// after this time.
    /// </summary>
    private static readonly TimeSpan MaxDuration = TimeSpan.FromMinutes(2);

    // Since when members have run different settings, or null while they do not.
    private Instant? _splitSince;
    private bool _isLeaving;

    /// <summary>The last report on the peers that this node hears, and their heartbeats; null at first.</summary>
    public Connectivity? Connectivity { get; set; }

    /// <summary>Makes this node leave if it is on the side of the split that would lose quorum.</summary>
    public void LeaveIfOnLosingSide(Instant now, NodeSet lagging, Effects effects)
    {
        var cluster = context.Configuration;
        var isSelfLagging = lagging.Contains(context.Self);
        // If this node lags behind a revision that changes addresses, it will lose contact as soon as the other nodes
        // switch to the new ones. It then skips the grace period, and counts a difference in any setting as a split.
        var isAboutToLoseContact = isSelfLagging && follower.ChangesAddresses;
        var otherSideCandidates = isSelfLagging ? context.PresentNodes - lagging : context.PresentNodes & lagging;
        var otherSide = FindNodesWithOtherSettings(otherSideCandidates, inAnySetting: isAboutToLoseContact);
        var isSplit = !otherSide.IsEmpty && context is { IsQuorate: true, Level: >= FeatureLevel.MemberTrials };
        if (isSplit) _splitSince ??= now;
        else _splitSince = null;
        if (_splitSince is not { } since || now - since > MaxDuration) return;
        // Keep both sides in contact during the handover, although their settings differ.
        effects.Raise(new DifferencesExpected());
        var mayStillWait = now - since < GracePeriod && !isAboutToLoseContact;
        if (_isLeaving || mayStillWait) return;
        // Leaving helps only if the other side can carry on.
        if (!WouldHaveQuorum(otherSide)) return;
        // If both sides could keep quorum, as in a pair, the side with the newer revision stays.
        var ownSide = context.PresentNodes - otherSide;
        if (!isSelfLagging && WouldHaveQuorum(ownSide)) return;
        _isLeaving = true;
        effects.Raise(new RevisionProgress(
            $"{(isSelfLagging ? "this node" : "a quorum")} cannot run change {follower.NewestRevision} of the "
            + $"configuration, so this "
            + "node stops its resources and leaves", IsError: true));
        // The node restarts after leaving, unless it may start alone: it would then fence the others.
        effects.Raise(new LeaveAloneRequired(Restarts: !Authority.MayStartAlone(cluster)));
    }

    /// <summary>
    /// Returns the <paramref name="nodes"/> that this node hears, and whose settings differ from this node's. Only
    /// vital settings count, unless <paramref name="inAnySetting"/> is true.
    /// </summary>
    private NodeSet FindNodesWithOtherSettings(NodeSet nodes, bool inAnySetting)
    {
        if (Connectivity is not { } connectivity) return NodeSet.Empty;
        var reachable = nodes & connectivity.Hears;
        var ownConfiguration = context.Configuration;
        // Said holds each peer's last heartbeat, which carries a hash of all of that peer's settings.
        return inAnySetting
            ? reachable.Where(
                node => connectivity.Said[node.Index].Configuration != SettingList.Of(ownConfiguration).Hash)
            : connectivity.FindDifferingPeers(reachable, ownConfiguration);
    }

    private bool WouldHaveQuorum(NodeSet nodes) =>
        (nodes & context.Configuration.MemberNodes) is { IsEmpty: false } members
        && new QuorumForecast(context.Quorum, MembersReachingWitness: null)
            .WouldHaveQuorum(context.Configuration, members);
}
