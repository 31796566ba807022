namespace Ocf.Resources;

/// <summary>
/// The settings of the process in which a resource's agent runs (paper 4.4.1). The agent's child processes inherit
/// them.
/// </summary>
/// <param name="User">The system user that runs the agent. Empty means the user of the node's daemon.</param>
/// <param name="Limits">The resource limits of each process, with names and values as for <c>prlimit</c>.</param>
/// <param name="HasCgroup">
/// Whether the agent runs in a cgroup, so that a timeout or a stop also ends processes that have left its session.
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ProcessOptions(string User, IReadOnlyList<KeyValuePair<string, string>> Limits, bool HasCgroup)
{
    public static ProcessOptions None { get; } = new(User: "", Limits: [], HasCgroup: false);

    /// <summary>
    /// The maximum number of concurrent actions on a node, among the agents of the same class (see
    /// <see cref="GetAgentClass"/>). Zero means no limit.
    /// </summary>
    public int AtOnce { get; init; }

    /// <summary>
    /// Returns the agent's class. Each OCF agent is its own class, so its whole name is returned. For other agents the
    /// class is the prefix, such as <c>systemd:</c>, so all systemd services form one class, and all init scripts
    /// another.
    /// </summary>
    internal static ReadOnlySpan<char> GetAgentClass(string agent) =>
        agent.StartsWith("ocf:", StringComparison.Ordinal) ? agent : agent.AsSpan(0, agent.IndexOf(':') + 1);
}
