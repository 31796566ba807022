using Ocf.Lab;

namespace Ocf.TestbedCli;

/// <summary>The aspect in which Pacemaker and Ocf behaved differently.</summary>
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
    /// <summary>In a difference in order, the value for the stack that waited for <see cref="First"/>.</summary>
    public const string Waits = "waits";

    /// <summary>The action that waits, has the variable, or is the subject of the notification.</summary>
    public string Action { get; init; } = "";

    /// <summary>The name of the environment variable that differs, without <c>OCF_RESKEY_</c>.</summary>
    public string Variable { get; init; } = "";

    /// <summary>The two calls that have the variable.</summary>
    public (RecordedCall Pacemaker, RecordedCall Ocf)? Calls { get; init; }

    /// <summary>For a difference in order: the call that only one stack waited for.</summary>
    public RecordedCall? First { get; init; }

    /// <summary>For a difference in notifications: the node of the announced action.</summary>
    public string Peer { get; init; } = "";
}
