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
        ClusterCommand asked, string socket, bool isDryRun, Terminal terminal, CancellationToken stop)
    {
        var isForGroups = asked.Action is OperatorAction.Manage or OperatorAction.Unmanage;
        if (asked.Resource is not { } name) return asked;
        if (!isForGroups && ResourceTree.WithoutCloneEnding(name) is null) return asked;
        var status = await LocalNode.StatusAsync(socket, stop);
        var id = status.Resolve(name);
        var member = status.Resources.FirstOrDefault(each => each.Id == id && each.Group != id);
        if (!isForGroups || member is null) return asked with { Resource = id };
        var others = string.Join(
            ", ", from each in status.Resources where each.Group == member.Group && each.Id != id select each.Id);
        var whole = asked with { Resource = member.Group };
        if (others == "") return whole;
        // Another administrator may be working on one of the others, which the cluster would now restart.
        var isHarmful = asked.Action == OperatorAction.Manage && !member.IsManaged && !isDryRun;
        var text = $"{asked.Action.ToString().ToLowerInvariant()} the whole group {member.Group}, and so {others} too";
        if (isHarmful)
            Previews.Confirm($"{asked}", [new Consequence(Consequence.Outage, text, IsHarmful: true)], terminal);
        else terminal.Error.WriteLine($"note: {asked}: the cluster will {text}");
        return whole;
    }

    /// <summary>
    /// Expands a command whose resource or node is omitted into the commands to send, in order. Also refuses the
    /// restart of a disabled resource.
    /// </summary>
    public static async Task<ClusterCommand[]> OfAsync(ClusterCommand asked, string socket, CancellationToken stop)
    {
        switch (asked)
        {
            // Without a resource, refresh applies to all resources, and cleanup to all that have failed.
            case { Resource: null } when MayOmitResource(asked.Action):
                return
                [
                    .. from each in (await LocalNode.StatusAsync(socket, stop)).Resources
                       where asked.Action == OperatorAction.Refresh || each.Instances.Any(HasFailed)
                       select asked with { Resource = each.Id },
                ];
            // Without a node, both move and ban mean a ban from the node on which the resource runs now.
            case { Action: OperatorAction.Move or OperatorAction.Ban, Resource: { } id, Node: null }:
                var node = NodeOf(asked, await PartsOfAsync(id, socket, stop));
                var isMove = asked is { Action: OperatorAction.Move, Force: false };
                var ban = asked with { Action = OperatorAction.Ban, Node = node, IsMove = isMove, Force = false };
                if (isMove) await CheckMovesAsync(asked, ban, id, socket, stop);
                return [ban];
            case { Action: OperatorAction.Restart, Resource: { } id }
                when await PartsOfAsync(id, socket, stop) is [_, ..] parts && parts.All(each => each.IsDisabled):
                throw Refusal(asked, $"it is disabled; start it with 'ocf resource enable {id}'");
            default:
                return [asked];
        }
    }

    private static bool HasFailed(InstanceSummary instance) =>
        instance is { FailCount: > 0 } or { Failed: not null }
            or { State: ResourceState.Failed or ResourceState.StopFailed };

    /// <summary>Returns the status of the resource with this id, or of the members of the group with it.</summary>
    private static async Task<ResourceSummary[]> PartsOfAsync(string id, string socket, CancellationToken stop) =>
        [.. (await LocalNode.StatusAsync(socket, stop)).Resources.Where(each => each.IsPartOf(id))];

    /// <summary>Returns the only node on which the resources run. Throws if there is none, or more than one.</summary>
    private static string NodeOf(ClusterCommand asked, ResourceSummary[] parts)
    {
        if (parts.Length == 0)
            throw new CommandFailure(ExitCode.NoSuchObject, $"{asked}: there is no such resource or group");
        return parts.SelectMany(each => each.RunsOn).Distinct().ToList() switch
        {
            [var only] => only,
            [] => throw Refusal(asked, "it does not run; name a node"),
            var all => throw Refusal(asked, $"it runs on {string.Join(", ", all)}; name a node"),
        };
    }

    /// <summary>
    /// Refuses a move if no other node would run the resource. The ban that implements the move would stop it instead.
    /// </summary>
    private static async Task CheckMovesAsync(
        ClusterCommand asked, ClusterCommand ban, string id, string socket, CancellationToken stop)
    {
        var parts = await PartsOfAsync(id, socket, stop);
        var steps = await LocalNode.CallAsync(socket, (cluster, end) => cluster.Preview.CommandAsync(ban, end), stop);
        var actsOnOtherNode = steps.Any(step => step.Node != ban.Node && parts.Any(each => each.Id == step.Resource));
        if (!actsOnOtherNode)
            throw Refusal(
                asked, $"no other node would run it; 'ocf why {id}' explains, 'ocf resource clear {id}' lifts bans");
    }

    private static CommandFailure Refusal(ClusterCommand asked, string why) =>
        new(ExitCode.Unsatisfied, $"{asked}: refused, nothing was changed: {why}");
}
