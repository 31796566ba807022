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
            Update(terminal),
            new Command("device", "Let an arbiter decide between partitions")
            {
                AddDevice(terminal), Remove("device", "arbiter", terminal),
            },
            new Command("disk", "Let a shared disk decide between halves")
            {
                DiskInitCommand.Create(terminal), AddDisk(terminal), Remove("disk", "quorum disk", terminal),
            },
        };
        command.SetAction(async (parsed, stop) =>
        {
            var report = await LocalNode.CallAsync(parsed.GetValue(socket), AskAsync, stop);
            if (parsed.GetValue(format) == "json") terminal.WriteBytes(stream => QuorumJson.Write(report, stream));
            else QuorumText.Write(report, terminal.Output);
        });
        return command;
    }

    private static Command Update(Terminal terminal)
    {
        var words = Settings("auto-tie-breaker=true or device.timeout=5s; without a value it is removed");
        words.Arity = ArgumentArity.OneOrMore;
        return EditCommand.Create(
            "update", "Set options under 'quorum'", [words], terminal,
            parsed => AsEditResult(new UpdateQuorum(parsed.GetRequiredValue(words))), finish: AwaitRulesAsync);
    }

    private static Command AddDevice(Terminal terminal)
    {
        var host = new Argument<string>("HOST") { Description = "An arbiter that has admitted this cluster" };
        var words = Settings("algorithm=lms or tie-breaker=highest");
        var fingerprint = new Option<string>("--fingerprint")
        {
            Description = "As 'ocf arbiter admit' prints it",
            HelpName = "HEX",
            Required = true,
        };
        var port = NumberOption.Create("--port", "PORT", "Its TCP port", ArbiterAddress.DefaultPort, most: 65535);
        return EditCommand.Create(
            "add", "Add an arbiter, and wait until its vote counts", [host, words], terminal,
            parsed => AsEditResult(new AddWitness("device",
            [
                $"host={parsed.GetValue(host)}", $"port={parsed.GetValue(port)}",
                $"fingerprint={parsed.GetValue(fingerprint)}", .. parsed.GetValue(words) ?? [],
            ])),
            finish: AwaitRulesAsync).With(fingerprint, port, new MayExistOption());
    }

    private static Command AddDisk(Terminal terminal)
    {
        var device = new Argument<string>("DEVICE") { Description = "An initialised disk, or three with commas" };
        var words = Settings("tie-breaker=highest");
        return EditCommand.Create(
            "add", "Add a quorum disk, and wait until its vote counts", [device, words], terminal,
            parsed => AsEditResult(
                new AddWitness("disk", [$"device={parsed.GetValue(device)}", .. parsed.GetValue(words) ?? []])),
            finish: AwaitRulesAsync).With(new MayExistOption());
    }

    private static Command Remove(string key, string what, Terminal terminal) => EditCommand.Create(
        "remove", $"Remove the {what}; a pair with fencing returns to two-node", arguments: [], terminal,
        _ => AsEditResult(new RemoveWitness(key)), finish: AwaitRulesAsync);

    /// <summary>Wraps an edit in the form that <see cref="EditCommand"/> expects, without a subject.</summary>
    private static ValueTask<(FileEdit Edit, string? Subject)> AsEditResult(FileEdit edit) => new((edit, null));

    private static Argument<string[]> Settings(string examples) =>
        new("NAME=VALUE") { Description = $"Such as {examples}" };

    public static async Task<QuorumReport> AskAsync(Cluster node, CancellationToken stop) =>
        (await node.CallAsync<QuorumReport>(new GetQuorum(), stop)).Parts[0];

    /// <summary>
    /// Waits until the new quorum rules are in force. A rule breaks no tie until all members have stored it, together
    /// with the identity of its witness.
    /// </summary>
    private static async Task AwaitRulesAsync(RunningCluster cluster)
    {
        while (true)
        {
            var now = await cluster.CallAsync(AskAsync);
            var isPending = now is { IsChanging: true } or { Witness.IsEnrolled: false };
            if (!isPending) return;
            if (now.Witness is { IsEnrolled: false, Fault: not "" } witness)
                throw new CommandFailure(
                    ExitCode.Unsatisfied,
                    $"the change is in force, but {now.Node} {witness.Fault}. Meanwhile neither half of the cluster "
                    + "has quorum alone. Fix the cause, as with 'ocf quorum update', and "
                    + $"check 'ocf quorum', or run 'ocf quorum {(witness.IsDisk ? "disk" : "device")} remove'");
            if (cluster.IsOverdue)
                throw new CommandFailure(
                    ExitCode.Timeout, "the change is committed, but the new rules do not count yet; see 'ocf quorum'");
            await Task.Delay(PollInterval, cluster.Stop);
        }
    }
}
