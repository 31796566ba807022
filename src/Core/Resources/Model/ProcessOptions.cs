namespace Ocf.Resources;

/// <summary>How the agent of a resource is run (paper 4.4.1). What the agent starts inherits all of it.</summary>
/// <param name="User">Empty for the user of the node.</param>
/// <param name="Limits">Limits of each process, named and written as for <c>prlimit</c>.</param>
/// <param name="HasCgroup">A timeout and a stop also end processes that have left the session of the agent.</param>
public sealed record ProcessOptions(string User, IReadOnlyList<KeyValuePair<string, string>> Limits, bool HasCgroup)
{
    public static ProcessOptions None { get; } = new("", [], false);

    /// <summary>An action waits while so many of the same class are under way on its node; zero for no limit.</summary>
    public int AtOnce { get; init; }

    /// <summary>An OCF agent is a class by itself. All services of systemd are one, and all init scripts.</summary>
    internal static ReadOnlySpan<char> ClassOf(string agent) =>
        agent.StartsWith("ocf:", StringComparison.Ordinal) ? agent : agent.AsSpan(0, agent.IndexOf(':') + 1);
}
