using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>Asks why this node's partition has or lacks quorum. Answered once, by this node alone.</summary>
[Wire(43, 0), Since(3)]
internal sealed partial record GetQuorum : HostedRequest;

/// <summary>The answer to a <see cref="GetQuorum"/>.</summary>
/// <param name="IsChanging">True while the members are storing new quorum rules, and the old rules count too.</param>
/// <param name="Rule">
/// What decided: majority, zones, two-node, wait-for-all, last-man-standing, auto-tie-breaker, device, disk, or the
/// name of a plug-in.
/// </param>
/// <param name="Nodes">The configured nodes, other than remote nodes.</param>
/// <param name="Witness">Absent without an arbiter or a quorum disk.</param>
/// <param name="Warnings">
/// Warnings about this node, each a sentence without the node's name at its start. There is at least one if the node
/// has no quorum.
/// </param>
[Wire(43, 1), Since(3)]
internal sealed partial record QuorumReport(
    [Max(MemberTold.MaxName)] string Node,
    bool IsQuorate,
    bool IsChanging,
    [Max(MemberTold.MaxName)] string Rule,
    [Max(NodeSet.Capacity)] IReadOnlyList<VoterReport> Nodes,
    [Max(Configuration.ZoneTree.MaxZones)] IReadOnlyList<ZoneReport> Zones,
    WitnessReport? Witness,
    [Max(QuorumReport.MaxWarnings, QuorumReport.MaxTextBytes)] IReadOnlyList<string> Warnings) : ClientAnswer
{
    public const int MaxWarnings = 16;
    public const int MaxTextBytes = 1500;

    internal override bool IsObservation => true;

    public long PresentVotes => Nodes.Sum(node => node.IsMember ? node.Votes : 0L);

    public long ExpectedVotes => Nodes.Sum(node => (long)node.Votes);
}

/// <summary>One node's role in quorum.</summary>
/// <param name="Votes">The node's votes that count now; zero if last-man-standing has dropped it.</param>
/// <param name="Loss">What the loss of this node would mean for the quorum of the others.</param>
[Wire, Since(3)]
internal sealed partial record VoterReport(
    [Max(MemberTold.MaxName)] string Name, [Max(int.MaxValue)] int Votes, bool IsMember, bool IsTieBreaker,
    LossEffect Loss);

/// <summary>Whether the partition has the quorum of a zone, and what the loss of the whole zone would do.</summary>
[Wire, Since(3)]
internal sealed partial record ZoneReport([Max(MemberTold.MaxName)] string Name, bool IsQuorate, LossEffect Loss);

/// <summary>An arbiter or a quorum disk, as this node sees it.</summary>
/// <param name="Name">The arbiter's host, or the paths of the disks.</param>
/// <param name="IsEnrolled">
/// True if the witness is reached, and the cluster counts the votes of its current store.
/// </param>
/// <param name="Fault">
/// Why the witness, or one of the disks, is not reached; empty before the first attempt has ended.
/// </param>
[Wire, Since(3)]
internal sealed partial record WitnessReport(
    bool IsDisk, [Max(QuorumReport.MaxTextBytes)] string Name, bool IsReached, bool IsEnrolled,
    [Max(QuorumReport.MaxTextBytes)] string Fault);

/// <summary>What the loss of some members would mean for the quorum of the others.</summary>
internal enum LossEffect
{
    /// <summary>
    /// The nodes are already absent, there is no quorum to lose, or a plug-in replaces the whole quorum component.
    /// </summary>
    Unknown,

    /// <summary>The remaining members keep quorum by themselves.</summary>
    KeepsQuorum,

    /// <summary>The survivor of a two-node cluster keeps quorum, but must first fence its peer.</summary>
    NeedsFencing,

    /// <summary>The remaining members keep quorum only if they get the witness's vote.</summary>
    NeedsWitness,
    LosesQuorum,
}
