using Ocf.Client;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>Detects a Pacemaker that runs on Ocf's libraries, by the process group of its controllers.</summary>
internal static class PacemakerPresence
{
    /// <summary>The name of the process group that Pacemaker's controller daemons join.</summary>
    private static readonly string ControllerGroup = GroupName.Of("crmd\0"u8);

    public static async Task<bool> IsRunningAsync(Cluster cluster, CancellationToken stop)
    {
        try
        {
            return (await cluster.ListGroupsAsync(stop)).ContainsKey(ControllerGroup);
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
    public static async Task<string> DescribeNodesAsync(Cluster cluster, CancellationToken stop)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(LocalNode.Timeout);
        try
        {
            if (await cluster.ListMembersAsync(ControllerGroup, limit.Token) is [_, ..] members)
                return string.Join(", ", members.Select(each => each.Node).Distinct().Order());
        }
        catch (Exception fault) when (fault is OperationCanceledException || ExitCode.FromException(fault) is not null)
        {
            // The message is still correct without the node names.
        }

        return "this cluster";
    }

    /// <summary>
    /// Warns, after a standby or maintenance command has succeeded, that it has no effect on Pacemaker's resources.
    /// </summary>
    public static async Task WarnIfIgnoredAsync(
        ClusterCommand command, string socket, Terminal terminal, CancellationToken stop)
    {
        var node = command.Node is null ? "" : $" --node {command.Node}";
        var remedy = command.Action switch
        {
            OperatorAction.Standby => $"crm_standby{node} --update on",
            OperatorAction.Unstandby => $"crm_standby{node} --delete",
            OperatorAction.Maintenance => $"crm_attribute{node} --type nodes --name maintenance --update true",
            OperatorAction.Unmaintenance => $"crm_attribute{node} --type nodes --name maintenance --delete",
            _ => null,
        };
        try
        {
            if (remedy is not null && await LocalNode.CallAsync(socket, IsRunningAsync, stop))
                terminal.Error.WriteLine($"warning: Pacemaker runs the resources, and ignores this; use '{remedy}'");
        }
        catch (CommandFailure)
        {
            // A failed check must not change the outcome of the command.
        }
    }
}
