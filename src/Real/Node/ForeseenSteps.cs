using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>Answers each <c>--dry-run</c>: what the cluster would do, by what its members run now.</summary>
/// <param name="gatherPicture">Asks the members what they run.</param>
internal sealed class ForeseenSteps(RealNode node, Func<Task> gatherPicture)
{
    /// <summary>The index of the resource or group that an order is about; -1 if there is none of that id.</summary>
    public static int IndexOf(OperatorActionKind kind, string id, ClusterConfiguration cluster) => kind.Subject switch
    {
        OperatorSubject.Node => 0,
        OperatorSubject.Resource => cluster.FindResource(id),
        _ => cluster.FindGroup(id),
    };

    public Task<ControlAnswer> OfOrderAsync(OperatorActionKind kind, NodeId target, string id) => AskAsync(stack =>
        IndexOf(kind, id, node.Configuration) is >= 0 and var subject
        && stack.Of<IManager>().Foresee(kind, target, subject) is { } steps
            ? Describe(node.Configuration, steps)
            : null);

    /// <param name="state">As the cluster keeps it; null if the ticket is revoked.</param>
    public async Task<ControlAnswer> OfTicketAsync(string ticket, string? state)
    {
        if (node.Configuration.Tickets.All(each => each.Ticket != ticket))
            return new ControlAnswer($"no constraint of the cluster names the ticket '{ticket}'");
        var next = state is null
            ? null
            : new Resources.Scheduling.TicketState(ticket, Granted: true, Standby: state != AttributeName.Granted);
        return await AskAsync(stack =>
        {
            if (stack.Of<IManager>().Foresee(ticket, next) is not var (cutOff, steps)) return null;
            var words = cutOff.Select(member => $"fence {node.Configuration.NameOf(member)}");
            return [.. words, .. Describe(node.Configuration, steps)];
        }).ConfigureAwait(false);
    }

    public async Task<ControlAnswer> OfLossAsync(string name)
    {
        if (node.Configuration.FindNode(name) is not { } lost || lost == node.Self)
            return new ControlAnswer($"there is no other node '{name}'");
        return await AskAsync(stack =>
                stack.Of<IManager>().ForeseeLoss(lost) is { } steps ? Describe(node.Configuration, steps) : null)
            .ConfigureAwait(false);
    }

    /// <param name="value">Null if the attribute is removed.</param>
    public Task<ControlAnswer> OfAttributeAsync(string key, string? value) =>
        AttributeName.Of(key) is { } name && node.Configuration.FindNode(name.Owner) is not null
            ? OfChangeAsync(node.Configuration, [], new AttributeValue(name, value))
            : Task.FromResult(new ControlAnswer("there is no such node"));

    /// <param name="supposed">Attributes that count in the place of those that there are.</param>
    public Task<ControlAnswer> OfChangeAsync(
        ClusterConfiguration next, IReadOnlyList<string> stopped, params AttributeValue[] supposed)
    {
        var date = DateTimeOffset.UtcNow.ToUnixTimeSeconds();
        return AskAsync(stack =>
            stack.Of<IManager>().Foresee(next, Suppose(stack.Of<IAttributes>().All), date, stopped) is { } foreseen
                ? [.. Describe(node.Configuration, foreseen.Before), .. Describe(next, foreseen.After)]
                : null);

        AttributesChanged Suppose(AttributesChanged all) => all with { Changes = [.. all.Changes, .. supposed] };
    }

    /// <param name="steps">Null if they are not known.</param>
    public static ControlAnswer Foretell(IReadOnlyList<string>? steps) => steps is null
        ? new ControlAnswer(
            "not known without quorum, or while a member does not answer", Outcome: OperatorOutcome.Unknown)
        : new ControlAnswer(Steps: steps);

    /// <summary>Steps are put into words on the node's thread, because their indexes are good only there.</summary>
    private async Task<ControlAnswer> AskAsync(Func<Stack, string[]?> foresee)
    {
        await gatherPicture().ConfigureAwait(false);
        return Foretell(await node.AskAsync(foresee).ConfigureAwait(false));
    }

    private static string[] Describe(ClusterConfiguration cluster, IReadOnlyList<PlannedAction> steps) =>
        [.. steps.Select(step =>
            $"{step.Action.Word()} {cluster.Resources[step.Resource].Id} on {cluster.NameOf(step.Node)}")];
}
