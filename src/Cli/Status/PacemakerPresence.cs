using Ocf.Client;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>Detects a Pacemaker that runs on Ocf's libraries, by the process group of its controllers.</summary>
internal static class PacemakerPresence
{
    /// <summary>The name of the process group that Pacemaker's controller daemons join.</summary>
    private static readonly string Controllers = GroupName.Of("crmd\0"u8);

    public static async Task<bool> RunsAsync(Cluster cluster, CancellationToken stop)
    {
        try
        {
            return (await cluster.ListGroupsAsync(stop)).ContainsKey(Controllers);
        }
        catch (RequestRefusedException)
        {
            return false; // A remote node has no groups.
        }
    }

    /// <summary>
    /// Returns the nodes that run Pacemaker, for use in a message. During a view change the list is unavailable, and
    /// the result is "this cluster".
    /// </summary>
    public static async Task<string> WhereAsync(Cluster cluster, CancellationToken stop)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(LocalNode.Timeout);
        try
        {
            if (await cluster.ListMembersAsync(Controllers, limit.Token) is [_, ..] members)
                return string.Join(", ", members.Select(each => each.Node).Distinct().Order());
        }
        catch (Exception fault) when (fault is OperationCanceledException || ExitCode.Of(fault) is not null)
        {
            // The message is still correct without the node names.
        }

        return "this cluster";
    }

    /// <summary>
    /// Warns, after a standby or maintenance command has succeeded, that it has no effect on Pacemaker's resources.
    /// </summary>
    public static async Task WarnAsync(ClusterCommand done, string socket, Terminal terminal, CancellationToken stop)
    {
        var node = done.Node is null ? "" : $" --node {done.Node}";
        var remedy = done.Action switch
        {
            OperatorAction.Standby => $"crm_standby{node} --update on",
            OperatorAction.Unstandby => $"crm_standby{node} --delete",
            OperatorAction.Maintenance => $"crm_attribute{node} --type nodes --name maintenance --update true",
            OperatorAction.Unmaintenance => $"crm_attribute{node} --type nodes --name maintenance --delete",
            _ => null,
        };
        try
        {
            if (remedy is not null && await LocalNode.CallAsync(socket, RunsAsync, stop))
                terminal.Error.WriteLine($"warning: Pacemaker runs the resources, and ignores this; use '{remedy}'");
        }
        catch (CommandFailure)
        {
            // A failed check must not change the outcome of the command.
        }
    }
}
