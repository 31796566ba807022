using Ocf.Lab;

namespace Ocf.Cli;

internal enum DifferenceKind
{
    Placement,
    Fencing,
    Actions,
    Order,
    Probes,
    Monitors,
    Notifications,
    Environment,
}

/// <summary>One thing that the agents saw differently under the two stacks.</summary>
/// <param name="Resource">Empty for a fencing.</param>
/// <param name="Pacemaker">What happened under Pacemaker; empty for nothing.</param>
internal sealed record Difference(DifferenceKind Kind, string Resource, string Node, string Pacemaker, string Ocf)
{
    public const string Waits = "waits";

    /// <summary>The action that waits, has the variable, or is the subject of the notification.</summary>
    public string Action { get; init; } = "";

    /// <summary>Without <c>OCF_RESKEY_</c>.</summary>
    public string Variable { get; init; } = "";

    /// <summary>The two calls that have the variable.</summary>
    public (RecordedCall Pacemaker, RecordedCall Ocf)? Calls { get; init; }

    /// <summary>Of an order: the call for which only one stack has waited.</summary>
    public RecordedCall? First { get; init; }

    /// <summary>Of a notification: the node of the action.</summary>
    public string Peer { get; init; } = "";
}
