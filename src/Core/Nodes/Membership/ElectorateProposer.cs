using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The coordinator's part of the protocol in <see cref="ElectorateParticipant"/>. It proposes one electorate (an
/// attempt) at a time, and commits it when all members have stored it. Each view has its own instance.
/// </summary>
/// <remarks>
/// An attempt starts once every member has sent <c>VoterReady</c>. The coordinator sends <c>ElectorateProposed</c>,
/// awaits another <c>VoterReady</c> from each member, and then sends <c>ElectorateCommitted</c>.
/// <para>
/// A handover is an attempt by which leaving members pass the deciding vote to the members that stay (the heirs). It is
/// sent to the heirs first, and to the leaving members once all heirs have stored it. After the commit each heir sends
/// <c>HandoverStored</c>, and the last of these raises <c>HandoverDone</c>.
/// </para>
/// </remarks>
internal sealed class ElectorateProposer(View view)
{
    // By node index: the last report of each member.
    private readonly VoterReady?[] _reports = new VoterReady?[view.Nodes.IndexLimit];

    // The members that have not yet reported the current attempt as stored.
    private NodeSet _awaitedMembers = view.Nodes;

    // The members that reach the enrolled witness, as last reported.
    private NodeSet _reachingWitness;

    // The heirs: the members that stay when others leave, and so must be handed the deciding vote.
    private NodeSet _heirs;

    // The heirs that may not know yet that the handover is established.
    private NodeSet _unconfirmedHeirs;

    // If the current attempt is a handover: the attempt, and the leaving members, which get it only after the heirs.
    private (ElectorateProposed Attempt, NodeSet To)? _pendingHandover;

    // The number of the last attempt. Zero before the first, when members report only that they have caught up.
    private uint _attemptNumber;
    private bool _isAttemptInProgress;

    // Whether the last-man-standing window has passed, so that the voters may shrink to the members.
    private bool _mayShrink;

    /// <summary>Records a member's report, and commits the current attempt once all members have stored it.</summary>
    public void OnReady(NodeId from, VoterReady ready, Effects effects)
    {
        Invariant.That(view.Contains(from), view, from);
        _reports[from.Index] = ready;
        if (ready.Attempt != _attemptNumber || !_awaitedMembers.Contains(from)) return;
        _awaitedMembers -= from;

        // If only the leaving members are still awaited, all heirs have stored the handover. Send it to the rest now.
        if (_pendingHandover is var (attempt, leaving) && !leaving.IsEmpty && _awaitedMembers == leaving)
            effects.Send(leaving, attempt);
        if (_awaitedMembers.IsEmpty && _isAttemptInProgress)
            effects.Send(view.Nodes, new ElectorateCommitted(view.Id, _attemptNumber));
    }

    /// <summary>Called when the last-man-standing window has passed. Absent nodes may then lose their votes.</summary>
    public void OnShrinkDue() => _mayShrink = true;

    public void OnHandoverWanted(NodeSet heirs) => _heirs = heirs;

    public void OnHandoverStored(NodeId from, HandoverStored stored, Effects effects)
    {
        if (stored.Attempt != _attemptNumber || !_unconfirmedHeirs.Contains(from)) return;
        _unconfirmedHeirs -= from;
        if (_unconfirmedHeirs.IsEmpty) effects.Raise(new HandoverDone(view.Id));
    }

    /// <summary>Ends the current attempt, because its electorate is now committed ("established").</summary>
    public void OnEstablished() => _isAttemptInProgress = false;

    /// <summary>
    /// Raises <see cref="WitnessReached"/> if the set of members that reach the enrolled witness has changed.
    /// <paramref name="enrolledIdentity"/> is the identity of that witness, or zero if there is none.
    /// </summary>
    public void ReportWitnessReachability(ulong enrolledIdentity, Effects effects)
    {
        var reaching = NodeSet.Empty;
        if (enrolledIdentity != 0)
        {
            reaching = view.Nodes.Where(
                node => _reports[node.Index] is { } report && ReachesWitness(report, enrolledIdentity));
        }

        if (reaching == _reachingWitness) return;
        _reachingWitness = reaching;
        effects.Raise(new WitnessReached(view.Id, reaching));
    }

    /// <summary>Proposes the next electorate, if one is needed and no attempt is under way.</summary>
    public void ProposeNextIfNeeded(
        ViewQuorum quorum, ElectorateHistory history, ClusterConfiguration cluster, Effects effects)
    {
        // The target is the electorate that the members' configurations ask for. There is none while they differ.
        if (_isAttemptInProgress || !_awaitedMembers.IsEmpty || quorum.Target is not { } target) return;
        if (_mayShrink) target = target.ShrinkTo(view.Nodes);
        if (target.Witness != WitnessScope.None) target = WithWitnessIdentity(target, history.Newest);

        // If members are leaving and the heirs need the deciding vote, propose a handover, marked with this view's id.
        if (target.TryHandOverTo(_heirs, cluster) is { } handover)
            target = handover with { HandedOverIn = view.Id.Packed };

        // Never propose an electorate under which these members would lose quorum.
        if (target.Decide(view.Nodes, cluster).IsLost) return;
        var next = history.ChooseNextAttempt(target);
        if (next is null) return; // The target is already the only electorate in force.
        _isAttemptInProgress = true;
        _awaitedMembers = view.Nodes;
        _attemptNumber++;
        var attempt = new ElectorateProposed(view.Id, _attemptNumber, next);

        // A node that has stored a handover can never have quorum without the heirs. So the heirs get it first, and
        // their answers prove that they are alive (scenario no-vote-is-handed-to-a-node-that-has-just-died).
        var isHandover = next.HandedOverIn == view.Id.Packed;
        _unconfirmedHeirs = isHandover ? _heirs : NodeSet.Empty;
        var sendsToHeirsFirst = !_unconfirmedHeirs.IsEmpty;
        _pendingHandover = sendsToHeirsFirst ? (attempt, view.Nodes - _heirs) : null;
        effects.Send(sendsToHeirsFirst ? _heirs : view.Nodes, attempt);
    }

    /// <summary>
    /// Whether a member reaches the enrolled witness. A report's <c>Identity</c> names the witness that the member
    /// reaches, and is zero for none. A report is degraded if the member reaches most quorum disks but not all. Its
    /// <c>Identity</c> then packs a tag (a short id) for each disk that the member reaches.
    /// </summary>
    private static bool ReachesWitness(VoterReady report, ulong enrolledIdentity)
    {
        if (!report.IsDegraded) return report.Identity == enrolledIdentity;

        // Release 0.2.0 sends zero instead of the tags. Such a member counts as reaching the witness.
        if (report.Identity == 0) return true;
        return DiskTags.AreMajority(DiskTags.Unpack(report.Identity), enrolledIdentity);
    }

    /// <summary>
    /// Returns the target electorate with the identity of the witness that the members reach. Committing that
    /// electorate enrols the witness. Returns the target unchanged if there is no witness to enrol.
    /// </summary>
    private Electorate WithWitnessIdentity(Electorate target, Electorate newestElectorate)
    {
        // Use the reports of members that reach a witness. Degraded ones count only if there are no others.
        var witnessReports = _reports.OfType<VoterReady>().Where(report => report.Identity != 0).ToArray();
        if (witnessReports.Any(report => !report.IsDegraded))
            witnessReports = [.. witnessReports.Where(report => !report.IsDegraded)];
        if (witnessReports is not [var firstReport, ..]) return target;

        // Enrol nothing (zero) unless all reports agree. Members that reach different witnesses would otherwise enrol
        // them alternately.
        var identity = witnessReports.All(report => report.Identity == firstReport.Identity) ? firstReport.Identity : 0;
        if (firstReport.IsDegraded)
        {
            // No member reaches all quorum disks, so enrol the disks that some member reaches. If these disks are all
            // enrolled already, keep the old identity, so that a failed disk counts again as soon as it returns.
            var reachedTags = witnessReports.SelectMany(report => DiskTags.Unpack(report.Identity)).ToArray();
            var enrolledTags = DiskTags.Unpack(newestElectorate.Identity);
            var areAllEnrolled = reachedTags.All(enrolledTags.Contains);
            identity = areAllEnrolled ? newestElectorate.Identity : DiskTags.Pack(reachedTags);
        }

        var address = view.Level >= FeatureLevel.WitnessAddress ? firstReport.Address : "";
        return identity == 0 ? target : target with { Identity = identity, Address = address };
    }
}
