using Ocf.Resources;

namespace Ocf.Real;

/// <summary>One execution of a resource agent: what it is to do, and all that it is told.</summary>
/// <param name="Instance">The resource, as the agent knows it.</param>
/// <param name="Action">The only argument of the agent.</param>
/// <param name="Timeout">How long the action may take, which the agent is told.</param>
public sealed record AgentInvocation(AgentName Agent, string Instance, string Action, TimeSpan Timeout)
{
    public IReadOnlyList<KeyValuePair<string, string>> Parameters { get; init; } = [];

    /// <summary>Of a recurring monitor; zero for a probe and for every other action.</summary>
    public TimeSpan Interval { get; init; }

    public ProcessOptions Process { get; init; } = ProcessOptions.None;

    /// <summary>Of a monitor: how thorough it is.</summary>
    public int Depth { get; init; }

    /// <summary>Of a monitor: the role for which it is configured. The default stands for any.</summary>
    internal MonitorRole Role { get; init; }

    /// <summary>The clone that the resource is an instance of; null if it is none.</summary>
    public CloneOptions? InClone { get; init; }

    /// <summary>Of a globally unique clone or a bundle.</summary>
    public CloneInstance? UniqueInstance { get; init; }

    /// <summary>Of a notification, and of the action that it announced.</summary>
    public AgentNotification? Notification { get; init; }

    /// <summary>The name of the node at the other end of a live migration; null if it is none.</summary>
    public string? OtherNode { get; init; }

    /// <summary>For the built-in agent: <c>NUMBER,NAME,ADDRESS,...</c> of each node that is not remote.</summary>
    internal IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>Its fencing token; zero if there is none.</summary>
    public ulong Token { get; init; }

    /// <summary>Ends the agent earlier than it is told; null for its timeout.</summary>
    public TimeSpan? EndAfter { get; init; }
}

/// <summary>
/// What an agent is told about an action on the instances of its clone (RA API 1.1, "notify"): before it, and after it.
/// </summary>
/// <param name="Operation">start, stop, promote or demote.</param>
public sealed record AgentNotification(bool IsBefore, string Operation, IReadOnlyList<NotifiedInstance> Instances);

/// <summary>An instance of a clone as a notification tells of it.</summary>
/// <param name="IsSubject">Whether it is the one that is started, stopped, promoted or demoted.</param>
public sealed record NotifiedInstance(
    string Resource, string Node, bool IsActive, bool IsPromoted, bool IsSubject)
{
    /// <summary>Its operations in the whole transition, before which it was active or promoted.</summary>
    internal IReadOnlyList<string> Planned { get; init; } = [];
}
