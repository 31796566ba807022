namespace Ocf.Configuration;

/// <summary>
/// The configuration that the members of a cluster have last agreed on, as a node has it (paper 4.7). Components pass
/// it on to nodes that were away, and do not look into it.
/// </summary>
/// <param name="Number">It grows by one with each change; zero if there has been none.</param>
/// <param name="Text">Empty if this node runs another one, because its cluster file was edited by hand.</param>
public sealed record AgreedText(ulong Number, string Text)
{
    public static AgreedText None { get; } = new(0, "");

    /// <summary>
    /// The node has just learnt of the change, and the other nodes apply it at about the same time. False if the node
    /// has found the change on its disk.
    /// </summary>
    public bool IsNew { get; init; }

    /// <summary>
    /// If the node has applied this change, and then started with an edited file: the hash of the votes in the change
    /// (<see cref="VoteChange"/>). Else zero.
    /// </summary>
    internal ulong VotesBeforeEdit { get; init; }
}
