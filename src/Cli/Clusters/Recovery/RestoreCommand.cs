using System.CommandLine;
using Ocf.Changes;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary><c>ocf cluster restore</c>: recreates the cluster file and the store of one node from a backup.</summary>
internal static class RestoreCommand
{
    public static Command Create(Terminal terminal)
    {
        var file = new Argument<string>("FILE") { Description = "A file of 'ocf cluster backup'" };
        var after = NumberOption.Optional(
            "--after-epoch", "N", "The last known view of the cluster, before its dot; the same on all nodes", least: 1,
            (int)(Nodes.EpochGaps.MaxEpoch - Nodes.EpochGaps.Restore));
        var command = new Command("restore", "Write a backup onto this stopped, empty node; repeat on every node")
        {
            file, Installation.NodeOption(), after,
        };
        return Installation.Complete(command, terminal, (parsed, here) =>
        {
            Restore(Read(parsed.GetRequiredValue(file)), (ulong)(parsed.GetValue(after) ?? 0), here, terminal);
            return Task.CompletedTask;
        });
    }

    private static void Restore(BackupFile backup, ulong afterEpoch, Installation here, Terminal terminal)
    {
        var file = ConfigurationApplier.Read(backup.ClusterFile, "the cluster file of the backup");
        var cluster = file.Cluster;
        var self = here.SelfIn(file.Cluster);
        var restoration = new Restoration(backup.Parts, DateTimeOffset.UtcNow.ToUnixTimeSeconds(), afterEpoch);
        if (restoration.Objection is { } why) throw new CommandFailure(ExitCode.Unsatisfied, why);
        var data = here.DataOf(cluster.Name, cluster.NameOf(self));
        if (!backup.TryRestore(restoration, cluster, self, here.Config, data))
            throw new CommandFailure(ExitCode.Exists, $"{data} has the data of a node; move it away first");

        terminal.Output.WriteLine(
            $"{cluster.NameOf(self)}: restored {here.Config} and {data} as of {backup.Date:u}; "
            + $"views begin after epoch {restoration.Epoch}");
        foreach (var key in here.KeysOf(file).Where(key => !File.Exists(key)))
            terminal.Error.WriteLine(
                $"warning: {key} is missing; all nodes need the same key, the old one or one from 'ocf node keygen'");
        terminal.Output.WriteLine(
            $"Restore each of {string.Join(", ", cluster.Names)}, then start them. The old cluster must stay off.");
    }

    private static BackupFile Read(string path)
    {
        if (!File.Exists(path)) throw new CommandFailure(ExitCode.NoSuchObject, $"{path}: there is no such file");
        try
        {
            return BackupFile.Read(path);
        }
        catch (InvalidDataException fault)
        {
            throw new CommandFailure(ExitCode.Usage, fault.Message);
        }
    }
}
