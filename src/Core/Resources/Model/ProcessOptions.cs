namespace Ocf.Resources;

/// <summary>How the agent of a resource is run (paper 4.4.1). What the agent starts inherits all of it.</summary>
/// <param name="User">Empty for the user of the node.</param>
/// <param name="Limits">Limits of each process, named and written as for <c>prlimit</c>.</param>
/// <param name="HasCgroup">A timeout and a stop also end processes that have left the session of the agent.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ProcessOptions(string User, IReadOnlyList<KeyValuePair<string, string>> Limits, bool HasCgroup)
{
    public static ProcessOptions None { get; } = new(User: "", Limits: [], HasCgroup: false);

    /// <summary>The most actions of the same class that may run at once on a node; zero for no limit.</summary>
    public int AtOnce { get; init; }

    /// <summary>
    /// Returns the agent's class. Each OCF agent is its own class. All systemd services form one class, and all init
    /// scripts another.
    /// </summary>
    internal static ReadOnlySpan<char> GetAgentClass(string agent) =>
        agent.StartsWith("ocf:", StringComparison.Ordinal) ? agent : agent.AsSpan(0, agent.IndexOf(':') + 1);
}
