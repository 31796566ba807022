using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Why an entry of the replicated state has changed.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum StateChangeReason
{
    Set,
    Removed,

    /// <summary>The holding client has ended its request, or has exited.</summary>
    Released,

    /// <summary>The node of its client has left the view.</summary>
    NodeLeft,

    /// <summary>The node of the holding client is off, or has restarted.</summary>
    NodeOver,
}

/// <summary>One entry before and after a command. Null means that the entry does not exist at that time.</summary>
internal readonly record struct StateChange(
    string Key, StateEntry? Before, StateEntry? After, StateChangeReason Reason);

/// <summary>Summarizes the entries that one node's clients hold or wait for, to release them if it is lost.</summary>
/// <param name="OldestIncarnation">The oldest incarnation of the node that holds or waits.</param>
/// <param name="NewestIncarnation">The newest such incarnation.</param>
/// <param name="IsOnlyExclusive">
/// The clients only hold exclusive entries, so nothing is released when the node leaves the view.
/// </param>
internal readonly record struct StateHolder(
    NodeId Node, ulong OldestIncarnation, ulong NewestIncarnation, bool IsOnlyExclusive);
