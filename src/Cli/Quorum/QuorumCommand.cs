using System.CommandLine;
using Ocf.Client;
using Ocf.Configuration;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary><c>ocf quorum</c>: shows and changes the rules by which a partition may act (paper 4.2.4).</summary>
internal static class QuorumCommand
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    public static Command Create(Terminal terminal)
    {
        var socket = LocalNode.SocketOption();
        var format = FormatOption.Create("text", "json");
        var command = new Command("quorum", "Show the votes, the rule that decided, and which loss would end quorum")
        {
            socket,
            format,
            CreateUpdateCommand(terminal),
            new Command("device", "Let an arbiter decide between partitions")
            {
                CreateAddDeviceCommand(terminal), CreateRemoveCommand("device", "arbiter", terminal),
            },
            new Command("disk", "Let a shared disk decide between halves")
            {
                DiskInitCommand.Create(terminal), CreateAddDiskCommand(terminal),
                CreateRemoveCommand("disk", "quorum disk", terminal),
            },
        };
        command.SetAction(async (parsed, stop) =>
        {
            var report = await LocalNode.CallAsync(parsed.GetValue(socket), GetReportAsync, stop);
            if (parsed.GetValue(format) == "json") terminal.WriteBytes(stream => QuorumJson.Write(report, stream));
            else QuorumText.Write(report, terminal.Output);
        });
        return command;
    }

    private static Command CreateUpdateCommand(Terminal terminal)
    {
        var settings =
            CreateSettingsArgument("auto-tie-breaker=true or device.timeout=5s; without a value it is removed");
        settings.Arity = ArgumentArity.OneOrMore;
        return EditCommand.Create(
            "update", "Set options under 'quorum'", [settings], terminal,
            parsed => AsEditResult(new UpdateQuorum(parsed.GetRequiredValue(settings))),
            awaitFurtherSteps: AwaitRulesAsync);
    }

    private static Command CreateAddDeviceCommand(Terminal terminal)
    {
        var host = new Argument<string>("HOST") { Description = "An arbiter that has admitted this cluster" };
        var settings = CreateSettingsArgument("algorithm=lms or tie-breaker=highest");
        var fingerprint = new Option<string>("--fingerprint")
        {
            Description = "As 'ocf arbiter admit' prints it",
            HelpName = "HEX",
            Required = true,
        };
        var port = NumberOption.Create("--port", "PORT", "Its TCP port", ArbiterAddress.DefaultPort, max: 65535);
        return EditCommand.Create(
            "add", "Add an arbiter, and wait until its vote counts", [host, settings], terminal,
            parsed => AsEditResult(new AddWitness("device",
            [
                $"host={parsed.GetValue(host)}", $"port={parsed.GetValue(port)}",
                $"fingerprint={parsed.GetValue(fingerprint)}", .. parsed.GetValue(settings) ?? [],
            ])),
            awaitFurtherSteps: AwaitRulesAsync).With(fingerprint, port, new MayExistOption());
    }

    private static Command CreateAddDiskCommand(Terminal terminal)
    {
        var device = new Argument<string>("DEVICE") { Description = "An initialised disk, or three with commas" };
        var settings = CreateSettingsArgument("tie-breaker=highest");
        return EditCommand.Create(
            "add", "Add a quorum disk, and wait until its vote counts", [device, settings], terminal,
            parsed => AsEditResult(
                new AddWitness("disk", [$"device={parsed.GetValue(device)}", .. parsed.GetValue(settings) ?? []])),
            awaitFurtherSteps: AwaitRulesAsync).With(new MayExistOption());
    }

    private static Command CreateRemoveCommand(string key, string witnessName, Terminal terminal) => EditCommand.Create(
        "remove", $"Remove the {witnessName}; a pair with fencing returns to two-node", arguments: [], terminal,
        _ => AsEditResult(new RemoveWitness(key)), awaitFurtherSteps: AwaitRulesAsync);

    /// <summary>Wraps an edit in the form that <see cref="EditCommand"/> expects, without a subject.</summary>
    private static ValueTask<(FileEdit Edit, string? Subject)> AsEditResult(FileEdit edit) => new((edit, null));

    private static Argument<string[]> CreateSettingsArgument(string examples) =>
        new("NAME=VALUE") { Description = $"Such as {examples}" };

    public static async Task<QuorumReport> GetReportAsync(Cluster node, CancellationToken stop) =>
        (await node.CallAsync<QuorumReport>(new GetQuorum(), stop)).Parts[0];

    /// <summary>
    /// Waits until the new quorum rules are in force. A rule breaks no tie until all members have stored it, together
    /// with the identity of its witness.
    /// </summary>
    private static async Task AwaitRulesAsync(RunningCluster cluster)
    {
        while (true)
        {
            var report = await cluster.CallAsync(GetReportAsync);
            var isPending = report is { IsChanging: true } or { Witness.IsEnrolled: false };
            if (!isPending) return;
            if (report.Witness is { IsEnrolled: false, Fault: not "" } witness)
                throw new CommandFailure(
                    ExitCode.Unsatisfied,
                    $"the change is in force, but {report.Node} {witness.Fault}. Meanwhile neither half of the cluster "
                    + "has quorum alone. Fix the cause, as with 'ocf quorum update', and "
                    + $"check 'ocf quorum', or run 'ocf quorum {(witness.IsDisk ? "disk" : "device")} remove'");
            if (cluster.IsOverdue)
                throw new CommandFailure(
                    ExitCode.Timeout, "the change is committed, but the new rules do not count yet; see 'ocf quorum'");
            await Task.Delay(PollInterval, cluster.Stop);
        }
    }
}
