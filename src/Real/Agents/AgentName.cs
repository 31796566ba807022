using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// The name of a resource agent in the configuration. An OCF agent is <c>ocf:PROVIDER:TYPE</c>. A system service is
/// <c>systemd:NAME</c>, <c>lsb:NAME</c>, or <c>service:NAME</c> for whichever of these two the system has.
/// </summary>
/// <param name="Provider">The OCF provider, or the class of a service.</param>
public sealed record AgentName(string Provider, string Type, bool IsService = false)
{
    /// <summary>The first argument that makes <c>ocf</c> act as the built-in PostgreSQL agent.</summary>
    internal const string BuiltInArgument = "--postgresql-agent";

    /// <summary>
    /// Whether this is the built-in agent. A node runs its own executable for it, so the two always match, wherever
    /// they are installed.
    /// </summary>
    internal bool IsBuiltIn => ToString() == DatabaseSettings.Agent;

    /// <summary>
    /// Parses a name. Returns null if it is not an agent's name, or would lead outside the agents' directory.
    /// </summary>
    public static AgentName? TryParse(string name) => name.Split(':') switch
    {
        ["ocf", var provider, var type] when IsSafePathSegment(provider) && IsSafePathSegment(type) =>
            new AgentName(provider, type),
        ["systemd" or "lsb" or "service", var service] when IsSafePathSegment(service) =>
            new AgentName(name.Split(':')[0], service, IsService: true),
        _ => null,
    };

    public override string ToString() => IsService ? $"{Provider}:{Type}" : $"ocf:{Provider}:{Type}";

    internal string GetPathUnder(string ocfRoot) => Path.Combine(ocfRoot, "resource.d", Provider, Type);

    private static bool IsSafePathSegment(string part) => part.Length > 0 && part[0] != '.' && !part.Contains('/');
}
