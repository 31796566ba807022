namespace Ocf.Nodes;

/// <summary>The state of a node's <see cref="Membership"/> component in the agreement on its next view.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum MembershipPhase
{
    /// <summary>Just started: listens for other nodes before it proposes a view.</summary>
    Listening,

    /// <summary>
    /// Is not waiting for a promised view. The node has a view, waits for one to be proposed, or collects the answers
    /// to its own proposal.
    /// </summary>
    Stable,

    /// <summary>Has accepted a proposal and waits for its view.</summary>
    Promised,

    /// <summary>Has left on purpose and agrees to nothing more.</summary>
    Departed,
}
