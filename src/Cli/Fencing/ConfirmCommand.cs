using System.CommandLine;
using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary><c>ocf fence confirm</c>: an operator declares a lost node off.</summary>
internal static class ConfirmCommand
{
    public static Command Create(Terminal terminal)
    {
        var node = new Argument<string>("NODE") { Description = "A lost node that you have made sure is off" };
        node.CompleteNodes();
        var dryRun = ChangeCommand.DryRunOption();
        return ClientCommand.Create(
            "confirm", "Confirm that a lost node is off, when no device can", [node],
            async (parsed, cluster, stop) =>
            {
                var target = parsed.GetRequiredValue(node);
                // Name the incarnation, so that the confirmation cannot apply to a later run of the node.
                var incarnation = await cluster.Fencing.GetIncarnationAsync(target, isOff: true, stop);
                if (await cluster.GetMembershipAsync(stop) is { IsQuorate: false } membership)
                {
                    var risk = await DescribeRiskAsync(cluster, membership.Node, target, stop);
                    terminal.Error.WriteLine($"warning: {risk}");
                }

                if (parsed.GetValue(dryRun))
                {
                    terminal.Output.WriteLine($"{target}: would count as off, unless it is a member");
                    await PreviewAsync(target, parsed.GetValue<string?>("--socket"), terminal, stop);
                    return;
                }

                await cluster.Fencing.ConfirmOffAsync(target, incarnation, LocalNode.DescribeOperator(), stop);
                terminal.Output.WriteLine($"{target}: counts as off, by your word");
            }).With(dryRun);
    }

    /// <summary>For a dry run: prints what the cluster would do once the target counts as off.</summary>
    private static async Task PreviewAsync(string target, string? socket, Terminal terminal, CancellationToken stop)
    {
        var status = await LocalNode.StatusAsync(socket, stop);
        var label = $"confirm {target}";
        if (status.HasMember(status.NormalizeNodeName(target)))
        {
            terminal.DryRun.Refusals.Add($"{target} is a member");
            return;
        }

        // A preview needs quorum, a report from every member, and a node that is new enough to compute it.
        var canPreview = status is { IsQuorate: true, IsComplete: true, IsOfEarlierRelease: false };
        if (!canPreview) return;
        var preview = await new DryRunRunner(label, socket, terminal, stop).GetAsync(new PreviewLoss(target));
        DryRunRunner.Print(label, preview, terminal);
    }

    /// <summary>Returns the warning for a confirmation that is given on a node without quorum.</summary>
    private static async Task<string> DescribeRiskAsync(
        Cluster cluster, string self, string target, CancellationToken stop)
    {
        var running = await cluster.Configuration.GetAsync(stop);
        var file = Scenarios.ClusterFileReader.Read(running.File, fileName: "").Value;

        // In a two-node cluster, the target may have run alone, and so may have newer data than this node. In any other
        // cluster, the risk is that the operator expects the confirmation to restore quorum, which it does not.
        return file?.Cluster.Quorum.TwoNode == true
            ? $"if {target} has run without {self}, then {self} lacks the configuration changes, commands, "
                + "attributes, tickets and applications' state of that time, and a replica that it promotes lacks the "
                + $"writes. In that case move the data directory of {target} away before it starts again, "
                + $"and give it the cluster file of {self}: its own could replace the cluster's configuration."
            : "this gives no votes, and at most ends wait-for-all; if the absent nodes are permanently lost, "
                + "run: ocf cluster recover";
    }
}
