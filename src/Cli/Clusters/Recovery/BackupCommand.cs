using System.CommandLine;
using Ocf.Changes;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary><c>ocf cluster backup</c>: saves the cluster file and the replicated state in one file.</summary>
internal static class BackupCommand
{
    public static Command Create(Terminal terminal)
    {
        var file = new Argument<string>("FILE") { Description = "The backup; an earlier one is replaced" };
        var local = new Option<bool>("--local") { Description = "Take this node's copy, which needs no quorum" };
        var timeout = SecondsOption.Create("--timeout", "Seconds to wait for the cluster");
        return ClientCommand.CreateInterruptible(
            "backup", "Save the configuration and the replicated state", [file], [local, timeout],
            async (parsed, cluster, stop) =>
            {
                using var deadline =
                    ClientCommand.CreateTimeoutSource(TimeSpan.FromSeconds(parsed.GetValue(timeout)), stop);
                if (!parsed.GetValue(local)) await CatchUpAsync(cluster, deadline.Token);
                var backup = await FetchAsync(cluster, deadline.Token);
                var path = parsed.GetRequiredValue(file);
                try
                {
                    backup.Write(path);
                }
                catch (Exception exception)
                    when (exception is IOException or UnauthorizedAccessException or ArgumentException)
                {
                    throw new CommandFailure(ExitCode.CannotCreate, $"cannot write '{path}': {exception.Message}");
                }

                terminal.Output.WriteLine(
                    $"{path}: change {backup.Parts[0].Head.Revision} of the configuration and the replicated state; "
                    + "save the key file separately");
                return ExitCode.Success;
            });
    }

    /// <summary>
    /// Does a linearizable read, after which the node has everything that was committed before the command.
    /// </summary>
    private static async Task CatchUpAsync(Cluster cluster, CancellationToken stop)
    {
        if (!(await cluster.GetMembershipAsync(stop)).IsQuorate)
            throw new RequestRefusedException(
                "this node has no quorum, so its copy may be outdated; use another node, or --local");
        await cluster.State.GetAsync(Groups.ClusterEntry.Prefix, stop);
    }

    /// <summary>Fetches the backup part by part. The node returns 0 as the next position after the last part.</summary>
    private static async Task<BackupFile> FetchAsync(Cluster cluster, CancellationToken stop)
    {
        var running = await cluster.Configuration.GetAsync(stop);
        var parts = new List<BackupPart>();
        var next = 0UL;
        do
        {
            var response = (await cluster.CallAsync<BackupTold>(new GetBackup(next), stop)).Parts[0];
            parts.Add(response.Part ?? throw new RequestRefusedException(response.Refusal));
            next = response.Next;
        }
        while (next != 0);

        if (parts[0].Head.Revision != running.Revision)
            throw new RequestRefusedException("the configuration has changed during the backup; try again");
        return new BackupFile(running.File, parts);
    }
}
