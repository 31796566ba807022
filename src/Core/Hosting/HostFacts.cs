using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>Facts about a node that only its host has, because they belong to no single component.</summary>
/// <param name="Stack">The node's components. They may only be read, and only to answer a client.</param>
/// <param name="Date">The wall clock in seconds since 1970.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record HostFacts(Stack Stack, long Date, MachineFacts Machine);

/// <summary>The part of the status that comes from the machine.</summary>
/// <param name="Version">The version of the program that runs the node.</param>
/// <param name="Missing">The configured agents that the node cannot run, each with the reason.</param>
/// <param name="Refused">The kinds of packet that the node has recently refused, each with the reason.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record MachineFacts(string Version, IReadOnlyList<string> Missing, IReadOnlyList<string> Refused)
{
    internal static MachineFacts Simulated { get; } = new("simulated", Missing: [], Refused: []);

    /// <summary>Problems that should be fixed, but do not keep anything from running.</summary>
    public IReadOnlyList<string> Concerns { get; init; } = [];

    /// <summary>Problems like those in <c>Concerns</c>, but with stable codes. Each is worded as a clause.</summary>
    internal IReadOnlyList<Finding> Findings { get; init; } = [];

    /// <summary>Findings of the level "ok": the status mentions them, and the health ignores them.</summary>
    internal IReadOnlyList<Finding> Notices { get; init; } = [];

    /// <summary>The host names of nodes that have no address now, each with the reason.</summary>
    internal IReadOnlyList<string> UnresolvedHostNames { get; init; } = [];

    /// <summary>Returns the IP addresses in use for the node with the given number, by network.</summary>
    internal Func<int, IReadOnlyList<string>> AddressesOf { get; init; } = static _ => [];

    /// <summary>When the configuration was changed, in seconds since 1970, and by whom.</summary>
    public (long At, string By) LastChange { get; init; } = (0, "");
}

/// <summary>A request to which the host adds its <see cref="HostFacts"/> on arrival.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record HostedRequest : ClientRequest
{
    internal HostFacts Host
    {
        get => field ?? throw new InvariantViolation($"{GetType().Name} has not come through a host");
        init;
    }
}

/// <summary>
/// A message with which a peer forwards its client's question. The host adds its <see cref="HostFacts"/> on arrival.
/// </summary>
internal abstract record HostedMessage : Message
{
    internal HostFacts Host
    {
        get => field ?? throw new InvariantViolation($"{GetType().Name} has not come through a host");
        init;
    }
}
