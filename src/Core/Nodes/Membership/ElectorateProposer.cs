using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The coordinator's part of the protocol in <see cref="ElectorateChange"/>. It proposes one electorate (an attempt) at
/// a time, and commits it when all members have stored it. Each view has its own instance.
/// </summary>
internal sealed class ElectorateProposer(View view)
{
    // By node index: the last report of each member.
    private readonly VoterReady?[] _reports = new VoterReady?[view.Nodes.IndexLimit];

    // The members that have not yet reported the current attempt as stored.
    private NodeSet _awaited = view.Nodes;

    // The members that reach the enrolled witness, as last reported.
    private NodeSet _reaching;

    // The heirs: the members that stay when others leave, and so must be handed the deciding vote.
    private NodeSet _heirs;

    // The heirs that may not know yet that the handover is established.
    private NodeSet _unaware;

    // A handover that has so far been sent only to the heirs, and the members that get it next.
    private (ElectorateProposed Attempt, NodeSet To)? _withheld;
    private uint _attempt;
    private bool _isUnderWay;
    private bool _mayShrink;

    public void OnReady(NodeId from, VoterReady ready, Effects effects)
    {
        Invariant.That(view.Contains(from), view, from);
        _reports[from.Index] = ready;
        if (ready.Attempt != _attempt || !_awaited.Contains(from)) return;
        _awaited -= from;

        // Once all heirs have stored a handover, send it to the leaving members too.
        if (_withheld is var (attempt, leaving) && !leaving.IsEmpty && _awaited == leaving)
            effects.Send(leaving, attempt);
        if (_awaited.IsEmpty && _isUnderWay) effects.Send(view.Nodes, new ElectorateCommitted(view.Id, _attempt));
    }

    public void OnShrinkDue() => _mayShrink = true;

    public void OnHandoverWanted(NodeSet heirs) => _heirs = heirs;

    public void OnHandoverStored(NodeId from, HandoverStored stored, Effects effects)
    {
        if (stored.Attempt != _attempt || !_unaware.Contains(from)) return;
        _unaware -= from;
        if (_unaware.IsEmpty) effects.Raise(new HandoverDone(view.Id));
    }

    public void OnEstablished() => _isUnderWay = false;

    /// <summary>
    /// Raises <see cref="WitnessReached"/> if the set of members that reach the enrolled witness has changed.
    /// <paramref name="enrolled"/> is the identity of that witness, or zero if there is none.
    /// </summary>
    public void ReportReach(ulong enrolled, Effects effects)
    {
        var reaching =
            view.Nodes.Where(node => enrolled != 0 && _reports[node.Index] is { } report && Reaches(report, enrolled));
        if (reaching == _reaching) return;
        _reaching = reaching;
        effects.Raise(new WitnessReached(view.Id, reaching));
    }

    /// <summary>Proposes the next electorate, if one is needed and no attempt is under way.</summary>
    public void Advance(ViewQuorum quorum, ElectorateHistory history, ClusterConfiguration cluster, Effects effects)
    {
        if (_isUnderWay || !_awaited.IsEmpty || quorum.Target is not { } wanted) return;
        if (_mayShrink) wanted = wanted.ShrunkTo(view.Nodes);
        if (wanted.Witness != WitnessScope.None) wanted = Enrol(wanted, history.Newest);
        if (wanted.HandedTo(_heirs, cluster) is { } handed) wanted = handed with { HandedOverIn = view.Id.Packed };
        if (wanted.Decide(view.Nodes, cluster).IsLost || history.NextTowards(wanted) is not { } next) return;
        _isUnderWay = true;
        _awaited = view.Nodes;
        _attempt++;
        var attempt = new ElectorateProposed(view.Id, _attempt, next);

        // A node that has stored a handover can never have quorum without the heirs. So the heirs get it first, and
        // their answers prove that they are alive (scenario no-vote-is-handed-to-a-node-that-has-just-died).
        _unaware = next.HandedOverIn == view.Id.Packed ? _heirs : NodeSet.Empty;
        _withheld = _unaware.IsEmpty ? null : (attempt, view.Nodes - _heirs);
        effects.Send(_unaware.IsEmpty ? view.Nodes : _heirs, attempt);
    }

    /// <summary>
    /// Whether a member reaches the enrolled witness. A degraded node of release 0.2.0 does not report which quorum
    /// disks it reaches, and counts as reaching it.
    /// </summary>
    private static bool Reaches(VoterReady report, ulong enrolled) => report.IsDegraded
        ? report.Identity == 0 || DiskTags.AreMajority(DiskTags.In(report.Identity), enrolled)
        : report.Identity == enrolled;

    /// <summary>
    /// Returns the wanted electorate with the identity of the witness that the members reach. If no member reaches all
    /// quorum disks, those that some member reaches are enrolled. A disk that has merely failed stays enrolled, so that
    /// it counts as soon as it returns.
    /// </summary>
    private Electorate Enrol(Electorate wanted, Electorate last)
    {
        var seen = _reports.OfType<VoterReady>().Where(report => report.Identity != 0).ToArray();
        if (seen.Any(report => !report.IsDegraded)) seen = [.. seen.Where(report => !report.IsDegraded)];
        if (seen is not [var first, ..]) return wanted;

        // Require one identity, or members that reach different stores would enrol them alternately.
        var identity = seen.All(report => report.Identity == first.Identity) ? first.Identity : 0;
        if (first.IsDegraded)
        {
            var tags = seen.SelectMany(report => DiskTags.In(report.Identity)).ToArray();
            identity = tags.All(DiskTags.In(last.Identity).Contains) ? last.Identity : DiskTags.Join(tags);
        }

        var address = view.Level >= FeatureLevel.WitnessAddress ? first.Address : "";
        return identity == 0 ? wanted : wanted with { Identity = identity, Address = address };
    }
}
