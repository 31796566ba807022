using System.CommandLine;
using Ocf.Changes;
using Ocf.Client;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf cluster recover</c>: lets the surviving nodes regain quorum after a majority is permanently lost.
/// </summary>
internal static class RecoverCommand
{
    public static Command Create(Terminal terminal)
    {
        var lostOption = new Option<string?>("--lost")
        {
            Description = "All absent members: you confirm that they are off. Without it nothing is changed",
            HelpName = "NODE,...",
        };
        // A view is printed with its epoch before a dot. Recovery skips further epochs beyond the given one, so the
        // maximum leaves room for that gap.
        var afterEpochOption = NumberOption.CreateOptional(
            "--after-epoch",
            "N",
            "The last known view of the lost nodes, before its dot: fencing tokens pass it",
            min: 1,
            (int)(Nodes.EpochGaps.MaxEpoch - Nodes.EpochGaps.Recovery));
        var timeout = SecondsOption.Create("--timeout", "Seconds to wait for the cluster");
        return ClientCommand.CreateInterruptible(
            "recover",
            "Go on with the survivors after a majority is permanently lost",
            arguments: [],
            [lostOption, afterEpochOption, timeout],
            async (parsed, cluster, stop) =>
            {
                using var deadline =
                    ClientCommand.CreateTimeoutSource(TimeSpan.FromSeconds(parsed.GetValue(timeout)), stop);
                var afterEpoch = (ulong)(parsed.GetValue(afterEpochOption) ?? 0);
                await RecoverAsync(cluster, parsed.GetValue(lostOption), afterEpoch, terminal.Output, deadline.Token);
                return ExitCode.Success;
            });
    }

    private static async Task RecoverAsync(
        Cluster node, string? confirmedLost, ulong afterEpoch, TextWriter output, CancellationToken stop)
    {
        // A request without lost nodes is a dry run, which only asks for the plan. The answer has a single part.
        var planRequest = new RecoverCluster(Lost: default, File: default, By: "");
        var plan = (await node.CallAsync<RecoveryPlan>(planRequest, stop)).Parts[0];
        if (plan.Refusal != "") throw new RequestRefusedException(plan.Refusal);
        var running = await node.Configuration.GetAsync(stop);
        var cluster = ConfigurationApplier.ParseClusterFile(running.File, "the running configuration").Cluster;
        var lostNames = plan.Lost.Select(cluster.NameOf);
        PrintPlan(plan, cluster, running.Revision, output);

        // Go on only if the operator has confirmed exactly the lost nodes of the plan.
        var confirmedNames = confirmedLost?.Split(',', StringSplitOptions.TrimEntries).ToHashSet();
        if (confirmedNames is null || !confirmedNames.SetEquals(lostNames))
            throw new RequestRefusedException(
                "nothing was changed: make sure that all lost nodes are off, then run: "
                + $"ocf cluster recover --lost {string.Join(',', lostNames)}");

        // The recovery installs a cluster file with the votes of the plan.
        var removeVotes = new Scenarios.SetVotes(plan.Voteless.Select(cluster.NameOf), "0");
        var giveVote = new Scenarios.SetVotes(plan.NewVoters.Select(cluster.NameOf), "1");
        var file = EditCommand.ApplyEdit(removeVotes, running.File);
        if (!plan.NewVoters.IsEmpty) file = EditCommand.ApplyEdit(giveVote, file);
        var request = new RecoverCluster(
            plan.Lost, new(file), $"{Environment.UserName}@{Environment.MachineName}", afterEpoch);
        // The node may restart before it answers, so a missing response is no error.
        var response = await node.TryCallAsync<RecoveryPlan>(request, stop);
        if (response?.Parts is [{ Refusal: not "" and var reason }])
            throw new RequestRefusedException(reason);
        await node.Configuration.WaitForAsync(plan.Revision, Groups.ChangeState.MaxPatience, stop);

        // A linearizable read is answered once the survivors have quorum, and their log has a leader.
        await node.State.GetAsync(Groups.ClusterEntry.Prefix, stop);
        output.WriteLine($"recovered: change {plan.Revision} is in force, and the survivors have quorum");
        output.WriteLine(
            "To grow again, start each lost node with this cluster file and an empty data directory"
            + (plan.Voteless.IsEmpty ? "." : ", then run: ocf node votes NODE 1"));
    }

    private static void PrintPlan(RecoveryPlan plan, ClusterConfiguration cluster, ulong revision, TextWriter output)
    {
        output.WriteLine($"survivors: {FormatNames(plan.Survivors)}");
        output.WriteLine($"lost, and taken for off: {FormatNames(plan.Lost)}");
        if (!plan.Voteless.IsEmpty) output.WriteLine($"lose their votes: {FormatNames(plan.Voteless)}");
        if (!plan.NewVoters.IsEmpty)
            output.WriteLine($"gets a vote, because no survivor has one: {FormatNames(plan.NewVoters)}");
        var newcomers = plan.Voteless - plan.Lost;
        if (!newcomers.IsEmpty)
            output.WriteLine(
                $"The data directory of {FormatNames(newcomers)} is new or was rolled back. A node with a rolled-back "
                + "one will stand down, and with wait-for-all the survivors will wait for it: stop it, move that "
                + "directory away and start it again.");
        output.WriteLine(
            $"The survivors may lack what was committed without them: the configuration after change {revision}, "
            + "operators' commands, attributes, tickets and applications' state. A replica that they promote may lack "
            + "writes. A lost node that still runs causes a split brain.");
        // IsUndated: the survivors cannot estimate how far an earlier recovery, unknown to them, has raised the epoch.
        if (plan.IsUndated)
            output.WriteLine(
                "If a lost node was itself recovered or restored, add --after-epoch with the last view in its log, or "
                + "fencing tokens will repeat. Ocf cannot estimate that view, as the survivors have never had quorum "
                + "at protocol level 4.");

        string FormatNames(NodeSet nodes) => string.Join(", ", nodes.Select(cluster.NameOf));
    }
}
