using Ocf.Configuration;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary><c>ocf fence NODE --dry-run</c>: which devices would be asked, and what would follow.</summary>
internal static class FenceTrial
{
    public static async Task TellAsync(string target, RunningCluster running, Terminal terminal)
    {
        var cluster = ConfigurationApplier.Read((await running.ReadAsync()).File, "the running configuration").Cluster;
        var status = await running.StatusAsync();
        var levels = cluster.FindNode(target) is { } node
            ? cluster.LevelsOf(node)
            : throw new CommandFailure(ExitCode.Unsatisfied, $"there is no node '{target}'");
        if (target == status.Node)
            throw new CommandFailure(ExitCode.Unsatisfied, "this is the node itself: give the order on another one");
        if (levels.Count == 0) throw new CommandFailure(ExitCode.Unsatisfied, "no fence device reaches that node");
        var answer = await running.AskAsync(new ControlRequest("foresee-loss", target));
        if (answer.Steps is { } steps)
        {
            var ways = levels.Select(level => string.Join(" and ", level.Devices.Select(device => device.Id)));
            var members = status.View?.Members.Select(each => each.Node) ?? [];
            var policy = cluster.Properties.NoQuorumPolicy.ToString().ToLowerInvariant();
            if (!KeepsQuorum(cluster, members.Except([target])))
                steps = [$"lose its quorum, and act by no-quorum-policy: {policy}"];
            answer = answer with { Steps = [$"fence {target} by {string.Join(", or else by ", ways)}", .. steps] };
        }

        ChangeCommand.Foretell($"fence {target}", answer, terminal);
    }

    public static bool KeepsQuorum(ClusterConfiguration cluster, IEnumerable<string> left) =>
        cluster.Quorum.TwoNode || cluster.Properties.NoQuorumPolicy == NoQuorumPolicy.Ignore
        || 2 * cluster.Nodes.Where(node => left.Contains(node.Name)).Sum(node => node.Votes)
        > cluster.Nodes.Sum(node => node.Votes);
}
