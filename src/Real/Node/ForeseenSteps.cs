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
    public async Task<ControlAnswer> OfOrderAsync(OperatorActionKind kind, NodeId target, int subject)
    {
        await gatherPicture().ConfigureAwait(false);
        var steps = await node.AskAsync(stack => stack.Of<IManager>().Foresee(kind, target, subject))
            .ConfigureAwait(false);
        return Foretell(steps is null ? null : Describe(node.Configuration, steps));
    }

    /// <param name="state">As the cluster keeps it; null if the ticket is revoked.</param>
    public async Task<ControlAnswer> OfTicketAsync(string ticket, string? state)
    {
        if (node.Configuration.Tickets.All(each => each.Ticket != ticket))
            return new ControlAnswer($"no constraint of the cluster names the ticket '{ticket}'");
        await gatherPicture().ConfigureAwait(false);
        var next = state is null
            ? null
            : new Resources.Scheduling.TicketState(ticket, Granted: true, Standby: state != AttributeName.Granted);
        var foreseen = await node.AskAsync(stack => stack.Of<IManager>().Foresee(ticket, next)).ConfigureAwait(false);
        if (foreseen is not var (cutOff, steps)) return Foretell(null);
        var words = new List<string>();
        foreach (var member in cutOff) words.Add($"fence {node.Configuration.NameOf(member)}");
        return Foretell([.. words, .. Describe(node.Configuration, steps)]);
    }

    public async Task<ControlAnswer> OfLossAsync(string name)
    {
        if (node.Configuration.FindNode(name) is not { } lost || lost == node.Self)
            return new ControlAnswer($"there is no other node '{name}'");
        await gatherPicture().ConfigureAwait(false);
        var steps = await node.AskAsync(stack => stack.Of<IManager>().ForeseeLoss(lost)).ConfigureAwait(false);
        return Foretell(steps is null ? null : Describe(node.Configuration, steps));
    }

    /// <param name="value">Null if the attribute is removed.</param>
    public Task<ControlAnswer> OfAttributeAsync(string key, string? value) =>
        AttributeName.Of(key) is { } name && node.Configuration.FindNode(name.Owner) is not null
            ? OfChangeAsync(node.Configuration, [], new AttributeValue(name, value))
            : Task.FromResult(new ControlAnswer("there is no such node"));

    /// <param name="supposed">Attributes that count in the place of those that there are.</param>
    public async Task<ControlAnswer> OfChangeAsync(
        ClusterConfiguration next, IReadOnlyList<string> stopped, params AttributeValue[] supposed)
    {
        await gatherPicture().ConfigureAwait(false);
        var date = DateTimeOffset.UtcNow.ToUnixTimeSeconds();
        var foreseen = await node
            .AskAsync(stack => stack.Of<IManager>().Foresee(next, Suppose(stack.Of<IAttributes>().All), date, stopped))
            .ConfigureAwait(false);
        return Foretell(
            foreseen is null
                ? null
                : [.. Describe(node.Configuration, foreseen.Before), .. Describe(next, foreseen.After)]);

        AttributesChanged Suppose(AttributesChanged all) => all with { Changes = [.. all.Changes, .. supposed] };
    }

    /// <param name="steps">Null if they are not known.</param>
    public static ControlAnswer Foretell(IReadOnlyList<string>? steps) => steps is null
        ? new ControlAnswer(
            "not known without quorum, or while a member does not answer", Outcome: OperatorOutcome.Unknown)
        : new ControlAnswer(Steps: steps);

    private static string[] Describe(ClusterConfiguration cluster, IReadOnlyList<PlannedAction> steps) =>
        [.. steps.Select(step =>
            $"{step.Action.Word()} {cluster.Resources[step.Resource].Id} on {cluster.NameOf(step.Node)}")];
}
