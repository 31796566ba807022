using Ocf.Resources;

namespace Ocf.Sim.Tests;

/// <summary>What no node can know before the failure, found in the physical truth. Made just before it.</summary>
internal sealed class BlindSpots(SurvivalTrial trial, SimNode[] members)
{
    private readonly int[] _failures = [.. trial.Cluster.Resources.Select(each => TruthOf(trial, each).Failures)];

    private readonly Resource[] _misjudged =
    [
        .. from node in members
           from each in node.Stack?.Context.Configuration.Resources ?? []
           where node.Stack?.Of<IInstantiation>().StateOf(each.Index).IsRunning()
               != TruthOf(trial, each).ActiveOn.Contains(node.Id)
           select each,
    ];

    private readonly Resource[] _outside =
    [
        .. from node in trial.World.Nodes.Except(members)
           from each in trial.Cluster.Resources
           where TruthOf(trial, each).ActiveOn.Contains(node.Id)
           select each,
    ];

    /// <summary>The name of the one that covers each service in which the two lists differ; else null.</summary>
    public string? Find(string foreseen, string observed)
    {
        var cluster = trial.Cluster;
        var related = SchedulerModel.GetOrCreate(cluster).ComponentByResource;
        var differing = foreseen.Split(", ", StringSplitOptions.RemoveEmptyEntries).ToHashSet();
        differing.SymmetricExceptWith(observed.Split(", ", StringSplitOptions.RemoveEmptyEntries));
        return Cover(_misjudged) ? "unmonitored-state"
            : Cover(_outside) ? "copy-outside-the-view"
            : Cover(cluster.Resources.Where(each => TruthOf(trial, each).Failures > _failures[each.Index]))
                ? "agent-fails-later"
            : Cover(cluster.Resources.Where(ServesAfterDemotion)) ? "serves-after-demotion"
            : null;

        bool Cover(IEnumerable<Resource> resources) =>
            differing.All(loss => resources.Any(each => FamilyOf(each.Id) == FamilyOf(loss.Split(' ')[^1])));

        int FamilyOf(string id) =>
            cluster.FindGroupWith(id) is >= 0 and var group ? related[cluster.Groups[group].Members[0].Index] : -1;
    }

    /// <summary>Its agent has reported the demotion, and it is a primary until it stops.</summary>
    private bool ServesAfterDemotion(Resource resource) => resource.IsPromotable && members.Any(node =>
        trial.World.Truth.Promotion(trial.World.IndexOf(resource)).ActiveOn.Contains(node.Id)
        && node.Stack?.Of<IInstantiation>().StateOf(resource.Index) == ResourceState.Started);

    private static Scenarios.ResourceTruth TruthOf(SurvivalTrial trial, Resource resource) =>
        trial.World.Truth.Resource(trial.World.IndexOf(resource));
}
