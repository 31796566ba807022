using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>Fills in from the status what an operator may leave out, as <c>pcs</c> does.</summary>
internal static class ImpliedCommands
{
    public static bool MayOmitResource(OperatorAction action) =>
        action is OperatorAction.Cleanup or OperatorAction.Refresh;

    /// <summary>The commands to send, in order.</summary>
    public static async Task<ClusterCommand[]> OfAsync(ClusterCommand asked, string socket, CancellationToken stop)
    {
        switch (asked)
        {
            case { Resource: null } when MayOmitResource(asked.Action):
                return
                [
                    .. from each in (await LocalNode.StatusAsync(socket, stop)).Resources
                       where asked.Action == OperatorAction.Refresh || each.Instances.Any(HasFailed)
                       select asked with { Resource = each.Id },
                ];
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

    private static async Task<ResourceSummary[]> PartsOfAsync(string id, string socket, CancellationToken stop) =>
        [.. (await LocalNode.StatusAsync(socket, stop)).Resources.Where(each => each.IsPartOf(id))];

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

    /// <summary>A ban stops a resource that has nowhere to go, and a move must not.</summary>
    private static async Task CheckMovesAsync(
        ClusterCommand asked, ClusterCommand ban, string id, string socket, CancellationToken stop)
    {
        var parts = await PartsOfAsync(id, socket, stop);
        var steps = await LocalNode.CallAsync(socket, (cluster, end) => cluster.Preview.CommandAsync(ban, end), stop);
        if (!steps.Any(step => step.Node != ban.Node && parts.Any(each => each.Id == step.Resource)))
            throw Refusal(
                asked, $"no other node would run it; 'ocf why {id}' explains, 'ocf resource clear {id}' lifts bans");
    }

    private static CommandFailure Refusal(ClusterCommand asked, string why) =>
        new(ExitCode.Unsatisfied, $"{asked}: refused, nothing was changed: {why}");
}
