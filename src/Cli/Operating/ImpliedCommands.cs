using Ocf.Client;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Completes an operator's command from the cluster status, where arguments may be omitted as in <c>pcs</c>.
/// </summary>
internal static class ImpliedCommands
{
    public static bool MayOmitResource(OperatorAction action) =>
        action is OperatorAction.Cleanup or OperatorAction.Refresh;

    /// <summary>
    /// Replaces the resource name in a command with the id that the cluster expects. A pcs-style clone name becomes the
    /// id of the cloned resource. Manage and unmanage apply only to whole groups, so for them a group member becomes
    /// its group, and the operator is notified of the other members.
    /// </summary>
    public static async Task<ClusterCommand> ResolveAsync(
        ClusterCommand command, string socket, bool isDryRun, Terminal terminal, CancellationToken stop)
    {
        var appliesToWholeGroup = command.Action is OperatorAction.Manage or OperatorAction.Unmanage;
        if (command.Resource is not { } name) return command;
        var hasCloneSuffix = ResourceTree.StripCloneSuffix(name) is not null;
        if (!appliesToWholeGroup && !hasCloneSuffix) return command;
        var status = await LocalNode.StatusAsync(socket, stop);
        var id = status.ResolveCloneName(name);
        // A resource outside any group has its own id as its Group, so this is null unless the id names a group member.
        var groupMember = status.Resources.FirstOrDefault(each => each.Id == id && each.Group != id);
        if (!appliesToWholeGroup || groupMember is null) return command with { Resource = id };
        var otherMembers = string.Join(
            ", ", from each in status.Resources where each.Group == groupMember.Group && each.Id != id select each.Id);
        var groupCommand = command with { Resource = groupMember.Group };
        if (otherMembers == "") return groupCommand;
        // Managing an unmanaged group needs confirmation: another administrator may be working on one of its other
        // members, which the cluster would now restart.
        var isHarmful = command.Action == OperatorAction.Manage && !groupMember.IsManaged && !isDryRun;
        var text =
            $"{command.Action.ToString().ToLowerInvariant()} the whole group {groupMember.Group}, and so "
            + $"{otherMembers} too";
        if (isHarmful)
            DryRunRunner.Confirm($"{command}", [new Consequence(Consequence.Outage, text, IsHarmful: true)], terminal);
        else terminal.Error.WriteLine($"note: {command}: the cluster will {text}");
        return groupCommand;
    }

    /// <summary>
    /// Expands a command whose resource or node is omitted into the commands to send, in order. Also refuses the
    /// restart of a disabled resource.
    /// </summary>
    public static async Task<ClusterCommand[]> ExpandAsync(
        ClusterCommand command, string socket, CancellationToken stop)
    {
        switch (command)
        {
            // Without a resource, refresh applies to all resources, and cleanup to all that have failed.
            case { Resource: null } when MayOmitResource(command.Action):
                return
                [
                    .. from each in (await LocalNode.StatusAsync(socket, stop)).Resources
                       where command.Action == OperatorAction.Refresh || each.Instances.Any(HasFailed)
                       select command with { Resource = each.Id },
                ];
            // Without a node, both move and ban mean a ban from the node on which the resource runs now.
            case { Action: OperatorAction.Move or OperatorAction.Ban, Resource: { } id, Node: null }:
                var node = GetOnlyRunningNode(command, await GetResourcesAsync(id, socket, stop));
                // IsMove makes the ban fail unless another node then runs the resource. A forced move is a plain ban.
                var isMove = command is { Action: OperatorAction.Move, Force: false };
                var ban = command with { Action = OperatorAction.Ban, Node = node, IsMove = isMove, Force = false };
                if (isMove) await EnsureCanMoveAsync(command, ban, id, socket, stop);
                return [ban];
            case { Action: OperatorAction.Restart, Resource: { } id }
                when await GetResourcesAsync(id, socket, stop) is [_, ..] resources
                    && resources.All(each => each.IsDisabled):
                throw Refusal(command, $"it is disabled; start it with 'ocf resource enable {id}'");
            default:
                return [command];
        }
    }

    private static bool HasFailed(InstanceSummary instance) =>
        instance is { FailCount: > 0 } or { Failed: not null }
            or { State: ResourceState.Failed or ResourceState.StopFailed };

    /// <summary>Returns the status of the resource with this id, or of the members of the group with it.</summary>
    private static async Task<ResourceSummary[]> GetResourcesAsync(string id, string socket, CancellationToken stop) =>
        [.. (await LocalNode.StatusAsync(socket, stop)).Resources.Where(each => each.IsPartOf(id))];

    /// <summary>Returns the only node on which the resources run. Throws if there is none, or more than one.</summary>
    private static string GetOnlyRunningNode(ClusterCommand command, ResourceSummary[] resources)
    {
        if (resources.Length == 0)
            throw new CommandFailure(ExitCode.NoSuchObject, $"{command}: there is no such resource or group");
        return resources.SelectMany(each => each.RunsOn).Distinct().ToList() switch
        {
            [var onlyNode] => onlyNode,
            [] => throw Refusal(command, "it does not run; name a node"),
            var nodes => throw Refusal(command, $"it runs on {string.Join(", ", nodes)}; name a node"),
        };
    }

    /// <summary>
    /// Refuses a move if no other node would run the resource. The ban that implements the move would stop it instead.
    /// </summary>
    private static async Task EnsureCanMoveAsync(
        ClusterCommand command, ClusterCommand ban, string id, string socket, CancellationToken stop)
    {
        var resources = await GetResourcesAsync(id, socket, stop);
        var steps = await LocalNode.CallAsync(
            socket, (cluster, cancellation) => cluster.Preview.CommandAsync(ban, cancellation), stop);
        // The steps are what the cluster would do after the ban. A step elsewhere means that the resource would move.
        var actsOnOtherNode =
            steps.Any(step => step.Node != ban.Node && resources.Any(each => each.Id == step.Resource));
        if (!actsOnOtherNode)
            throw Refusal(
                command, $"no other node would run it; 'ocf why {id}' explains, 'ocf resource clear {id}' lifts bans");
    }

    private static CommandFailure Refusal(ClusterCommand command, string reason) =>
        new(ExitCode.Unsatisfied, $"{command}: refused, nothing was changed: {reason}");
}
