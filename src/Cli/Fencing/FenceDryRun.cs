using Ocf.Client;
using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary><c>ocf fence NODE --dry-run</c>: which devices would be asked, and what would follow.</summary>
internal static class FenceDryRun
{
    public static async Task ReportAsync(string target, string? socket, Terminal terminal, CancellationToken stop)
    {
        var running = new RunningCluster(socket, LocalNode.Timeout, stop);
        var cluster = ConfigurationApplier.ParseClusterFile(
            (await running.ReadAsync()).File, "the running configuration").Cluster;
        var status = await LocalNode.StatusAsync(socket, stop);
        target = status.NormalizeNodeName(target);
        var levels = cluster.FindNode(target) is { } node
            ? cluster.LevelsOf(node)
            : throw new CommandFailure(ExitCode.Unsatisfied, $"there is no node '{target}'");
        if (target == status.Details.Node)
            throw new CommandFailure(ExitCode.Unsatisfied, "this is the node itself: run the command on another one");
        if (levels.Count == 0) throw new CommandFailure(ExitCode.Unsatisfied, "no fence device reaches that node");
        var label = $"fence {target}";
        var preview = await new DryRunRunner(label, socket, terminal, stop).GetAsync(new PreviewLoss(target));
        var levelDescriptions = levels.Select(level => string.Join(" and ", level.Devices.Select(device => device.Id)));
        // A node of an earlier release reports no consequences and assumes quorum, so check for a loss of quorum here.
        var hasUnreportedQuorumLoss =
            preview.Consequences is [] && status.HasMember(target) && !KeepsQuorum(cluster, status, target);
        if (hasUnreportedQuorumLoss)
            preview = preview with { Steps = [], Consequences = [Consequences.DescribeLostQuorum(cluster)] };

        // Add the fencing as the first step. The command then always changes something, so IsSoAlready is false.
        var previewWithFencing = preview with
        {
            Steps = [new(PreviewStep.Fence, Resource: "", target), .. preview.Steps],
            IsSoAlready = false,
        };
        // The fencing levels are tried in order, and each level needs all of its devices.
        var fencingLine = $"{label} by {string.Join(", or else by ", levelDescriptions)}";
        DryRunRunner.Print(
            label, previewWithFencing, terminal, [fencingLine, .. preview.Steps.Select(step => $"{step}")]);
    }

    /// <summary>Estimates whether the cluster can go on without a node, from the votes of the other members.</summary>
    public static bool KeepsQuorum(ClusterConfiguration cluster, ClusterStatus status, string lostNode)
    {
        if (cluster.Quorum.TwoNode || cluster.Properties.NoQuorumPolicy == NoQuorumPolicy.Ignore) return true;
        var remainingVotes = cluster.Nodes
            .Where(node => !node.IsRemote && node.Name != lostNode && status.HasMember(node.Name))
            .Sum(node => node.Votes);
        var totalVotes = cluster.Nodes.Sum(node => node.Votes);
        return 2 * remainingVotes > totalVotes;
    }
}
