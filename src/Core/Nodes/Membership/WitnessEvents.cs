using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Asks the witness client to obtain the vote of the witness (an arbiter or quorum disk), which the view needs for
/// quorum. Raised by quorum on every member, after the view's <see cref="ViewInstalled"/>.
/// </summary>
/// <param name="Identities">The identities of the enrolled witness stores that must vote, oldest first.</param>
/// <param name="Known">
/// The newest view in which one of the members has caught up with the log; not older than the enrolment of the stores.
/// </param>
/// <param name="Keepers">The members that have caught up with the log at least once on their present disks.</param>
internal sealed record VoteWanted(ViewId View, IReadOnlyList<ulong> Identities, ViewId Known, NodeSet Keepers) : Event
{
    /// <summary>The electorates in force, which know where those stores are.</summary>
    public IReadOnlyList<Electorate> InForce { get; init; } = [];

    /// <summary>
    /// Whether the view has quorum without the vote, which only needs recording; see
    /// <see cref="ViewQuorum.VoteRequestAfterHandover"/>.
    /// </summary>
    public bool IsForRecord { get; init; }
}

/// <summary>
/// Reports the total weight of the services on this node, by which a witness can prefer one side. Raised by the layer
/// above, in a cluster with a witness.
/// </summary>
internal sealed record ServicesWeighed(long Weight) : Event
{
    public const long MaxWeight = (1L << 49) - 1;
}

/// <summary>The witness store with this identity has voted for the view. Raised once on every member.</summary>
internal sealed record VoteGranted(ViewId View, ulong Identity) : Event;

/// <summary>
/// The vote request was refused or has timed out. Before this event the view may be about to get the vote, so stopping
/// resources would be premature. The request remains open, so <see cref="VoteGranted"/> may still follow.
/// </summary>
internal sealed record VoteMissed(ViewId View) : Event;

/// <summary>
/// The witness has voted in an epoch that no member remembers. It counts only a catch-up in a later view, so the
/// members need one (scenario <c>a-reunited-pair-moves-past-the-vote-of-a-lost-disk</c>).
/// </summary>
internal sealed record LostEpochFound(ulong Epoch) : Event;

/// <summary>Reports which witness store this node now reaches, so that the cluster can enrol it.</summary>
/// <param name="Identity">The store's identity; zero while this node reaches none.</param>
/// <param name="IsDegraded">True if this node reaches enough quorum disks for a vote, but not all.</param>
/// <param name="Address">See <see cref="Electorate.Address"/>.</param>
internal sealed record WitnessSeen(ulong Identity, bool IsDegraded = false, string Address = "") : Event;

/// <summary>
/// The status warning about the witness has changed, and is empty if there is none. Raised for the log.
/// </summary>
internal sealed record WitnessWarningChanged(string Warning) : Event;
