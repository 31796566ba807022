using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Why an entry is as it is.</summary>
public enum StateChangeReason
{
    Set,
    Removed,

    /// <summary>Its client has ended the request, or has ended itself.</summary>
    Released,

    /// <summary>The node of its client has left the view.</summary>
    NodeLeft,

    /// <summary>The node of its client is off, or has started anew.</summary>
    NodeOver,
}

/// <summary>One entry before and after a command.</summary>
internal readonly record struct StateChange(
    string Key, StateEntry? Before, StateEntry? After, StateChangeReason Reason);

/// <summary>A node whose clients hold something or wait for it.</summary>
/// <param name="Oldest">The oldest of its incarnations that do.</param>
/// <param name="Newest">The newest of them.</param>
/// <param name="IsOnlyExclusive">They hold nothing that goes when the node leaves the view.</param>
internal readonly record struct StateHolder(NodeId Node, ulong Oldest, ulong Newest, bool IsOnlyExclusive);
