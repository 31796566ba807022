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

/// <summary>
/// One difference that a comparison has found between the two "stacks", Pacemaker and Ocf, in how they call agents and
/// fence nodes. For example, only Ocf probes a resource: <c>Pacemaker</c> is then empty, and <c>Ocf</c> is "probe".
/// </summary>
/// <param name="Resource">Empty for a difference in fencing.</param>
/// <param name="Pacemaker">What happened under Pacemaker; empty for nothing. <c>Ocf</c> says the same of Ocf.</param>
internal sealed record Difference(DifferenceKind Kind, string Resource, string Node, string Pacemaker, string Ocf)
{
    /// <summary>In a difference in order, the value for the stack that waited for <see cref="First"/>.</summary>
    public const string Waits = "waits";

    /// <summary>
    /// The action concerned. For a difference in order, it is the later action. For one in the environment, it is the
    /// action that was called. For one in notifications, it is the announced action.
    /// </summary>
    public string Action { get; init; } = "";

    /// <summary>The name of the environment variable that differs, without <c>OCF_RESKEY_</c>.</summary>
    public string Variable { get; init; } = "";

    /// <summary>For a difference in the environment: the two calls whose variables were compared.</summary>
    public (RecordedCall Pacemaker, RecordedCall Ocf)? Calls { get; init; }

    /// <summary>For a difference in order: the call that only one stack waited for.</summary>
    public RecordedCall? First { get; init; }

    /// <summary>For a difference in notifications: the node of the announced action.</summary>
    public string Peer { get; init; } = "";
}
