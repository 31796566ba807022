using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>Explains the last decision on quorum, and forecasts the next one by the same rules (paper 4.2.4).</summary>
/// <remarks>
/// The report shows operators who votes, which rule has decided, and what the loss of each node or zone would do. The
/// built-in quorum component decides either by a plain majority, in which case its <c>QuorumRules</c> are null, or by
/// electorates. Normally one electorate is in force, but several are while the voters or rules change.
/// </remarks>
/// <param name="stack">The components of this node.</param>
/// <param name="lastDecision">The last decision on quorum; null before the first view.</param>
internal sealed class QuorumReportBuilder(Stack stack, QuorumDecided? lastDecision)
{
    private readonly ClusterConfiguration _cluster = stack.Context.Configuration;

    // Null if a plug-in replaces the quorum component.
    private readonly NodeQuorum? _builtInQuorum = stack.Components.OfType<NodeQuorum>().FirstOrDefault();
    private readonly NodeSet _members = lastDecision?.View.Nodes ?? NodeSet.Empty;

    private bool IsQuorate => lastDecision?.Quorate == true;

    /// <summary>
    /// Whether the quorum rules are still changing. The target is the electorate that the members' configurations ask
    /// for, and is null if those configurations differ. Otherwise the rules are changing if the target can be
    /// established (<c>ReachableTarget</c>), but some other electorate is still in force.
    /// </summary>
    private bool IsChanging
    {
        get
        {
            if (!IsQuorate || _builtInQuorum?.QuorumRules is not { } quorum) return false;
            var doConfigurationsDiffer = quorum.Target is null;
            if (doConfigurationsDiffer) return true;
            return quorum.ReachableTarget is { } next && quorum.InForce.Any(electorate => electorate != next);
        }
    }

    /// <summary>
    /// The electorate used in the explanation. If several are in force, this is the one with the worst outcome for the
    /// members, which is the lowest value of the outcome. Without electorates, it is one for a plain majority.
    /// </summary>
    private Electorate DecidingElectorate => field ??=
        _builtInQuorum?.QuorumRules?.InForce.MinBy(electorate => electorate.Decide(_members, _cluster).Outcome)
        ?? Electorate.CreateMajorityOnly(_cluster);

    /// <summary>The name of the rule or plug-in that made the last decision.</summary>
    private string DecidingRuleName => _builtInQuorum switch
    {
        null => stack.Kinds.First(kind => kind.Role == NodeQuorum.Majority.Role).Name, // The plug-in's own name.
        { IsWaiting: true } => "wait-for-all",
        { QuorumRules: null } when PairRules.HalfHasQuorum(_cluster) && _members.Count == 1 => "two-node",
        { QuorumRules: null } => "majority",
        _ => ElectorateRuleName,
    };

    /// <summary>The name of the rule that decides a view with electorates.</summary>
    private string ElectorateRuleName => DecidingElectorate.Decide(_members, _cluster).Rule switch
    {
        DecidingRule.PlugIn => DecidingElectorate.PlugIn,
        DecidingRule.AutoTieBreaker => "auto-tie-breaker",
        DecidingRule.Witness => _cluster.Quorum.Disk is null ? "device" : "disk",
        _ when DecidingElectorate.Zones.Count > 0 => "zones",
        _ when HaveVotersShrunk => "last-man-standing",
        _ => "majority",
    };

    /// <summary>Whether last-man-standing has reduced the voters to fewer than the configured ones.</summary>
    private bool HaveVotersShrunk =>
        DecidingElectorate.Shrinks && DecidingElectorate.Voters != Electorate.CreateMajorityOnly(_cluster).Voters;

    public QuorumReport Build()
    {
        var zones = ZoneQuorum.GetOrCreate(_cluster);
        var witness = BuildWitnessReport();
        var voters = _cluster.MemberNodes.Select(node => BuildVoterReport(node, witness));
        return new QuorumReport(
            _cluster.NameOf(stack.Context.Self), IsQuorate, IsChanging, DecidingRuleName, voters,
            [.. ZoneTree.GetZonePaths(_cluster.Nodes).Select(BuildZoneReport)],
            witness,
            [.. CollectWarnings().Take(QuorumReport.MaxWarnings).Select(Truncate)]);

        ZoneReport BuildZoneReport(string zone) => new(
            zone, zones.IsQuorate(zone, _members, IsQuorate), PredictLossEffect(zones.NodesIn(zone), witness));
    }

    private VoterReport BuildVoterReport(NodeId node, WitnessReport? witness) => new(
        _cluster.NameOf(node),
        Votes: DecidingElectorate.CountVotes(NodeSet.Of(node)),
        IsMember: _members.Contains(node),
        IsTieBreaker: DecidingElectorate.TieBreaker.Contains(node),
        Loss: PredictLossEffect(NodeSet.Of(node), witness));

    /// <summary>
    /// Truncates a text to fit the report's byte limit. A UTF-16 unit takes at most three bytes in UTF-8.
    /// </summary>
    private static string Truncate(string text) => text[..Math.Min(text.Length, QuorumReport.MaxTextBytes / 3)];

    /// <summary>Describes the arbiter or quorum disk; null if none is configured.</summary>
    private WitnessReport? BuildWitnessReport()
    {
        if (stack.Components.OfType<WitnessClient>().FirstOrDefault()?.ConfiguredLink is not { } link) return null;
        var device = _cluster.Quorum.Device;
        var disk = _cluster.Quorum.Disk;

        // The witness is enrolled if it has the identity that every electorate in force expects.
        var isEnrolled = _builtInQuorum?.QuorumRules?.InForce.All(each => link.CanVoteAs(each.Identity)) == true;
        var name = Truncate(device?.Arbiter.Host ?? string.Join(", ", disk?.Devices ?? []));
        var fault = Truncate(string.Join("; ", link.Findings.Select(each => each.Text)));
        return new WitnessReport(IsDisk: disk is not null, name, link.IsReached, isEnrolled, fault);
    }

    /// <summary>Predicts whether the remaining members would keep quorum if the given nodes were lost.</summary>
    private LossEffect PredictLossEffect(NodeSet lost, WitnessReport? witness)
    {
        var remaining = _members - lost;
        var losesNoMember = remaining == _members;
        if (_builtInQuorum is null || !IsQuorate || losesNoMember) return LossEffect.Unknown;

        // Under two-node the survivor keeps quorum, but must first fence its peer if fencing is enabled.
        if (PairRules.HalfHasQuorum(_cluster) && _builtInQuorum.QuorumRules is null && !remaining.IsEmpty)
            return _cluster.Properties.FencingEnabled ? LossEffect.NeedsFencing : LossEffect.KeepsQuorum;
        var ruling =
            _builtInQuorum.QuorumRules?.PredictNextRuling(remaining) ?? DecidingElectorate.Decide(remaining, _cluster);

        // A witness that this node does not reach may still vote, because another member may reach it.
        var mayWitnessVote = witness is { IsEnrolled: true } or { IsReached: false };
        return ruling.Outcome switch
        {
            QuorumOutcome.Won => LossEffect.KeepsQuorum,
            QuorumOutcome.NeedsWitness when mayWitnessVote =>
                LossEffect.NeedsWitness,
            _ => LossEffect.LosesQuorum,
        };
    }

    /// <summary>
    /// Returns the warnings of the quorum component and of the witness. A missing quorum always gets an explanation.
    /// </summary>
    private IEnumerable<string> CollectWarnings()
    {
        var quorumWarnings = stack.StatusOf(NodeQuorum.Majority.Role)?.Warnings ?? [];
        if (!IsQuorate && quorumWarnings.Count == 0) quorumWarnings = [ExplainMissingQuorum()];
        return quorumWarnings.Concat(stack.StatusOf(WitnessClient.Kind.Role)?.Warnings ?? []);
    }

    private string ExplainMissingQuorum()
    {
        if (lastDecision is null) return "has just started, and is in no view yet";
        if (_builtInQuorum is null) return $"gets no quorum from the plug-in '{DecidingRuleName}'";
        if (_builtInQuorum.ElectorateVerdict?.Rule == DecidingRule.Witness)
            return $"lacks the vote of the {(_cluster.Quorum.Disk is null ? "arbiter" : "quorum disk")}";
        var unit = DecidingElectorate.Zones.Count > 0 ? "zones" : "votes";
        var isTie = DecidingElectorate.CompareToHalf(_members) == 0;
        var reason = isTie ? $"has half of the {unit}, and no tie-breaker" : $"lacks a majority of the {unit}";
        return reason + "; start or reconnect the absent nodes, or go on without them by 'ocf cluster recover'";
    }
}
