namespace Ocf.Client;

/// <summary>A <see cref="ResourceAgent"/> of a clone with <c>notify: true</c>, which hears of its peers.</summary>
public interface INotifiedAgent
{
    /// <summary>The cluster waits for its end. A failure has no consequence.</summary>
    Task NotifyAsync(AgentContext context, PeerChange change);
}

/// <summary>What becomes of some instances of a clone.</summary>
/// <param name="IsBefore">False if it has happened.</param>
/// <param name="Action">start, stop, promote or demote.</param>
/// <param name="Nodes">Where the instances are.</param>
public sealed record PeerChange(bool IsBefore, string Action, IReadOnlyList<string> Nodes);
