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
    /// Whether the node has just learnt of the change, so that the other nodes apply it at about the same time. False
    /// if the node has found the change on its disk.
    /// </summary>
    public bool IsNew { get; init; }

    /// <summary>
    /// If the node has applied this change, and then started with an edited file: the hash of the votes in the change
    /// (<see cref="VoteChange"/>). Else zero.
    /// </summary>
    internal ulong VotesBeforeEdit { get; init; }
}
