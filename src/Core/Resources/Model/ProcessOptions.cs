namespace Ocf.Resources;

/// <summary>How the agent of a resource is run (paper 4.4.1). What the agent starts inherits all of it.</summary>
/// <param name="User">Empty for the user of the node.</param>
/// <param name="Limits">Limits of each process, named and written as for <c>prlimit</c>.</param>
/// <param name="HasCgroup">A timeout and a stop also end processes that have left the session of the agent.</param>
public sealed record ProcessOptions(string User, IReadOnlyList<KeyValuePair<string, string>> Limits, bool HasCgroup)
{
    public static ProcessOptions None { get; } = new("", [], false);
}
