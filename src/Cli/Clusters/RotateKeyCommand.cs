using System.CommandLine;

namespace Ocf.Cli;

/// <summary><c>ocf cluster rotate-key</c>: the counterpart of <c>pcs cluster authkey corosync</c>.</summary>
internal static class RotateKeyCommand
{
    public static Command Create(Terminal terminal)
    {
        var (socket, dryRun) = (LocalNode.SocketOption(), ChangeCommand.DryRunOption());
        var timeout = SecondsOption.Create("--timeout", "Seconds to wait for the cluster");
        var force = new Option<bool>("--force") { Description = "Go on without nodes and arbiters that are away" };
        var key = new Option<string?>("--key")
        {
            Description = "A key that you have copied to every node, as 'key-file' is to name it (default: a new one)",
            HelpName = "FILE",
        };
        var command = new Command("rotate-key", "Replace the cluster key on all nodes; safe to interrupt and repeat")
        {
            socket, timeout, dryRun, force, key,
        };
        command.SetAction((parsed, stop) => AppliedChange.RunAsync(
            new RunningCluster(parsed.GetValue(socket), TimeSpan.FromSeconds(parsed.GetValue(timeout)), stop),
            cluster => new KeyRotation(cluster, terminal, parsed.GetValue(force))
                .RunAsync(parsed.GetValue(key), parsed.GetValue(dryRun))));
        return command;
    }
}
