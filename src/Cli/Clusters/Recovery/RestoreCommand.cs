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
        var after = NumberOption.CreateOptional(
            "--after-epoch", "N", "The last known view of the cluster, before its dot; the same on all nodes", min: 1,
            // The maximum leaves room for the epochs that a restore skips.
            (int)(Nodes.EpochGaps.MaxEpoch - Nodes.EpochGaps.Restore));
        var command = new Command("restore", "Write a backup onto this stopped, empty node; repeat on every node")
        {
            file, Installation.NodeOption(), after,
        };
        return Installation.ConfigureCommand(command, terminal, (parsed, installation) =>
        {
            Restore(Read(parsed.GetRequiredValue(file)), (ulong)(parsed.GetValue(after) ?? 0), installation, terminal);
            return Task.CompletedTask;
        });
    }

    private static void Restore(BackupFile backup, ulong afterEpoch, Installation installation, Terminal terminal)
    {
        var file = ConfigurationApplier.Read(backup.ClusterFile, "the cluster file of the backup");
        var cluster = file.Cluster;
        var self = installation.FindLocalNode(file.Cluster);
        var restoration = new BackupRestorer(backup.Parts, DateTimeOffset.UtcNow.ToUnixTimeSeconds(), afterEpoch);
        if (restoration.RefusalReason is { } objection) throw new CommandFailure(ExitCode.Unsatisfied, objection);
        var dataFolder = installation.DataDirectoryOf(cluster.Name, cluster.NameOf(self));
        if (!backup.TryRestore(restoration, cluster, self, installation.ConfigPath, dataFolder))
            throw new CommandFailure(ExitCode.Exists, $"{dataFolder} has the data of a node; move it away first");

        terminal.Output.WriteLine(
            $"{cluster.NameOf(self)}: restored {installation.ConfigPath} and {dataFolder} as of {backup.Date:u}; "
            + $"views begin after epoch {restoration.Epoch}");
        foreach (var key in installation.KeyPathsOf(file).Where(key => !File.Exists(key)))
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
        catch (InvalidDataException exception)
        {
            throw new CommandFailure(ExitCode.Usage, exception.Message);
        }
    }
}
