using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>What is left for the operator to do after a recovery or a restore.</summary>
internal static class GenerationWarnings
{
    /// <summary>Null if the generation is not the reason for anything.</summary>
    public static IEnumerable<string>? Of(ClusterGeneration? generation, QuorumDecided? decided, ComponentContext? node)
    {
        if (generation?.Role == GenerationRole.StoodDown)
            return
            [
                "has stood down, because the cluster was recovered without it: save what only it may have with "
                + "'ocf cluster backup --local FILE', then stop it, move its data directory away and start it again",
            ];
        if (generation is null || decided is not var (view, isQuorate) || node?.Configuration is not { } cluster)
            return null;
        if (isQuorate)
            return from each in (view.Nodes - generation.Founders).Select(member => cluster.Nodes[member.Index])
                   where each.Votes == 0
                   select $"counts no vote for {each.Name} since the recovery; run: ocf node votes {each.Name} 1";

        var awaited = (view.Newcomers == view.Nodes ? cluster.MemberNodes : view.Required) - view.Nodes;
        var names = string.Join(", ", awaited.Select(cluster.NameOf));
        return awaited.IsEmpty
            ? null
            : [$"has no quorum without {names}; start them, or go on without them by 'ocf cluster recover'"];
    }
}
