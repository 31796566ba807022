using System.CommandLine;
using Ocf.Changes;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary><c>ocf cluster restore</c>: recreates the cluster file and the store of one node from a backup.</summary>
internal static class RestoreCommand
{
    public static Command Create(Terminal terminal)
    {
        var fileArgument = new Argument<string>("FILE") { Description = "A file of 'ocf cluster backup'" };
        var afterEpochOption = NumberOption.CreateOptional(
            "--after-epoch", "N", "The last known view of the cluster, before its dot; the same on all nodes", min: 1,
            // The maximum leaves room for the epochs that a restore skips.
            (int)(Nodes.EpochGaps.MaxEpoch - Nodes.EpochGaps.Restore));
        var command = new Command("restore", "Write a backup onto this stopped, empty node; repeat on every node")
        {
            fileArgument, Installation.NodeOption(), afterEpochOption,
        };
        return Installation.ConfigureCommand(command, terminal, (parsed, installation) =>
        {
            Restore(ReadBackup(parsed.GetRequiredValue(fileArgument)), (ulong)(parsed.GetValue(afterEpochOption) ?? 0),
                installation, terminal);
            return Task.CompletedTask;
        });
    }

    private static void Restore(BackupFile backup, ulong afterEpoch, Installation installation, Terminal terminal)
    {
        var clusterFile = ConfigurationApplier.ParseClusterFile(backup.ClusterFile, "the cluster file of the backup");
        var cluster = clusterFile.Cluster;
        var self = installation.FindLocalNode(clusterFile.Cluster);
        var restorer = new BackupRestorer(backup.Parts, DateTimeOffset.UtcNow.ToUnixTimeSeconds(), afterEpoch);
        if (restorer.RefusalReason is { } refusalReason) throw new CommandFailure(ExitCode.Unsatisfied, refusalReason);
        var dataFolder = installation.DataDirectoryOf(cluster.Name, cluster.NameOf(self));
        if (!backup.TryRestore(restorer, cluster, self, installation.ConfigPath, dataFolder))
            throw new CommandFailure(ExitCode.Exists, $"{dataFolder} has the data of a node; move it away first");

        terminal.Output.WriteLine(
            $"{cluster.NameOf(self)}: restored {installation.ConfigPath} and {dataFolder} as of {backup.Date:u}; "
            + $"views begin after epoch {restorer.Epoch}");
        foreach (var key in installation.KeyPathsOf(clusterFile).Where(key => !File.Exists(key)))
            terminal.Error.WriteLine(
                $"warning: {key} is missing; all nodes need the same key, the old one or one from 'ocf node keygen'");
        terminal.Output.WriteLine(
            $"Restore each of {string.Join(", ", cluster.Names)}, then start them. The old cluster must stay off.");
    }

    private static BackupFile ReadBackup(string path)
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
