using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>A timeline entry: a resource has started, stopped, died or changed its role on a node.</summary>
/// <param name="Resource">Index in the configuration.</param>
public sealed record ResourceChanged(int Resource, ResourceChange How) : Happening(How.ToString().ToLowerInvariant())
{
    internal override string Describe(ClusterConfiguration cluster) => How switch
    {
        ResourceChange.Start => $"runs {cluster.Resources[Resource].Id}",
        ResourceChange.Stop => $"has stopped {cluster.Resources[Resource].Id}",
        ResourceChange.Promote => $"has promoted {cluster.Resources[Resource].Id}",
        ResourceChange.Demote => $"has demoted {cluster.Resources[Resource].Id}",
        ResourceChange.Arrive => $"runs {cluster.Resources[Resource].Id}, which moved there alive",
        _ => $"{cluster.Resources[Resource].Id} dies",
    };
}

/// <summary>What happened to the resource in a <see cref="ResourceChanged"/> event.</summary>
public enum ResourceChange
{
    Start,
    Stop,

    /// <summary>The resource ended by itself.</summary>
    Die,
    Promote,
    Demote,

    /// <summary>The resource migrated from another node without being stopped.</summary>
    Arrive,
}

/// <summary>An action of a resource agent failed.</summary>
/// <param name="Resource">Index in the configuration.</param>
public sealed record AgentFailed(int Resource, AgentAction Action, AgentOutcome Outcome, int ExitCode)
    : Happening("agent-failure")
{
    internal override string Describe(ClusterConfiguration cluster)
    {
        var outcomeText = Outcome switch
        {
            AgentOutcome.Exited => $"exits with {ExitCode}",
            AgentOutcome.TimedOut => "does not end in time",
            _ => "is killed",
        };
        return $"{Action.Word()} of {cluster.Resources[Resource].Id} {outcomeText}";
    }
}

/// <summary>A node asks a power switch to fence another one.</summary>
public sealed record FenceAsked(NodeId Target) : Happening("fence")
{
    internal override string Describe(ClusterConfiguration cluster) =>
        $"asks for {cluster.NameOf(Target)} to be fenced";
}

/// <summary>A power switch answers a fencing request. A faulty switch may report an outcome that is untrue.</summary>
public sealed record FenceAnswered(NodeId Target, PowerOutcome Outcome) : Happening("fence-answer")
{
    internal override string Describe(ClusterConfiguration cluster)
    {
        var outcomeText = Outcome == PowerOutcome.Off ? "off" : $"not fenced ({Outcome.ToString().ToLowerInvariant()})";
        return $"is told that {cluster.NameOf(Target)} is {outcomeText}";
    }
}
