namespace Ocf.Configuration;

/// <summary>
/// This node's copy of the configuration that the members last agreed on (paper 4.7). Components pass it on to nodes
/// that were away, and treat its text as opaque.
/// </summary>
/// <param name="Number">The revision number. It grows by one with each change; zero if there has been none.</param>
/// <param name="Text">
/// The packed cluster file. Empty if this node runs a different file, because its own was edited by hand.
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AgreedText(ulong Number, string Text)
{
    public static AgreedText None { get; } = new(Number: 0, Text: "");

    /// <summary>
    /// Whether this node has just learnt of the revision, in which case the other nodes are applying it at about the
    /// same time. False if this node has read the revision from its disk.
    /// </summary>
    public bool IsNew { get; init; }

    /// <summary>
    /// Zero, unless this node applied the revision and was then started with a hand-edited cluster file. In that case
    /// it is the hash of the nodes' votes in the revision (see <see cref="VoteChange"/>). A comparison with that hash
    /// shows whether the edit has changed the votes.
    /// </summary>
    internal ulong VotesBeforeEdit { get; init; }
}
