using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>The node is about to apply a configuration without these resources. It replaces an earlier list.</summary>
internal sealed record DeletionAnnounced(IReadOnlyList<string> Resources) : Event;

/// <summary>
/// Stops resources before this node forgets them (paper 4.7). The operator stops them on the members only. A node that
/// was fenced from its storage may still run one, and would get the storage back beside a copy that nothing knows of.
/// </summary>
internal sealed class Deletions(LocalResources resources, AgentCalls calls)
{
    /// <summary>A failed stop does not count, because it would hold up the change for ever.</summary>
    public bool AreStopped => resources.Configuration.Groups.All(group => NextOf(group) is null);

    /// <summary>The managed resources that a configuration lacks.</summary>
    public string[] MissingIn(ClusterConfiguration next) =>
    [
        .. from each in resources.Configuration.Resources
           where next.FindResource(each.Id) < 0 && !resources.Care.IsUnderMaintenance
               && resources.Care.IsManaged[resources.GroupOf(each.Index).Index]
           select each.Id,
    ];

    public void OnAnnounced(DeletionAnnounced announced, Effects effects)
    {
        resources.Take(announced);
        foreach (var group in resources.Configuration.Groups)
        {
            if (resources.Stopping >= StandAlone.StopsAtOnce) return;
            if (NextOf(group) is not { } next) continue;
            if (next.State == ResourceState.Promoted) calls.Change(next, ResourceState.Demoting, effects);
            else if (LocalResources.MayStop(next)) calls.Change(next, ResourceState.Stopping, effects);
        }
    }

    /// <summary>The last deleted member that may be active; null if there is none, or its stop has failed.</summary>
    private LocalResource? NextOf(ResourceGroup group) => group.Members.Select(member => resources[member.Index])
        .LastOrDefault(each => resources.IsBeingDeleted(each)
            && each.State is not (ResourceState.Stopped or ResourceState.Expected))
        is { State: not ResourceState.StopFailed } last ? last : null;
}
