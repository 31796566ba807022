using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Describes one execution of a resource agent: the action, and everything that is passed to the agent.
/// </summary>
/// <param name="Instance">The name of the resource instance (<c>OCF_RESOURCE_INSTANCE</c>).</param>
/// <param name="Action">The only argument of the agent.</param>
/// <param name="Timeout">The timeout of the action, which is also passed to the agent.</param>
public sealed record AgentInvocation(AgentName Agent, string Instance, string Action, TimeSpan Timeout)
{
    public IReadOnlyList<KeyValuePair<string, string>> Parameters { get; init; } = [];

    /// <summary>The interval of a recurring monitor; zero for a probe and for every other action.</summary>
    public TimeSpan Interval { get; init; }

    public ProcessOptions Process { get; init; } = ProcessOptions.None;

    /// <summary>The check depth of a monitor.</summary>
    public int Depth { get; init; }

    /// <summary>The role for which a monitor is configured. The default stands for any role.</summary>
    internal MonitorRole Role { get; init; }

    /// <summary>The options of the clone that the resource is an instance of; null if it is not in a clone.</summary>
    public CloneOptions? InClone { get; init; }

    /// <summary>The instance of a globally unique clone or a bundle; null for other resources.</summary>
    public CloneInstance? UniqueInstance { get; init; }

    /// <summary>The notification data, for a notify action and for the action that it announced.</summary>
    public AgentNotification? Notification { get; init; }

    /// <summary>The name of the node at the other end of a live migration; null for other actions.</summary>
    public string? OtherNode { get; init; }

    /// <summary>For the built-in agent: <c>NUMBER,NAME,ADDRESS,...</c> of each node that is not remote.</summary>
    internal IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>The resource's fencing token; zero if there is none.</summary>
    public ulong Token { get; init; }

    /// <summary>
    /// Kills the agent after this time, earlier than the timeout that it was given; null to use that timeout.
    /// </summary>
    public TimeSpan? EndAfter { get; init; }
}

/// <summary>
/// The data that an agent receives before and after an action on the instances of its clone (RA API 1.1, "notify").
/// </summary>
/// <param name="Operation">start, stop, promote or demote.</param>
public sealed record AgentNotification(bool IsBefore, string Operation, IReadOnlyList<NotifiedInstance> Instances);

/// <summary>An instance of a clone, as described in a notification.</summary>
/// <param name="IsSubject">Whether it is the one that is started, stopped, promoted or demoted.</param>
public sealed record NotifiedInstance(
    string Resource, string Node, bool IsActive, bool IsPromoted, bool IsSubject)
{
    /// <summary>
    /// The operations planned for this instance in the whole transition. Its active and promoted flags describe the
    /// state before that transition.
    /// </summary>
    internal IReadOnlyList<string> Planned { get; init; } = [];
}
