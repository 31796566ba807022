using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Answers the programs that ask which resources run where (paper 3.3.2). A member that does not coordinate answers
/// from reports that it asked for after the request came, so a program sees the effect of an order that is done.
/// </summary>
internal sealed class StatusCalls(ManagerView view, ClusterPicture picture, IManager manager)
{
    /// <summary>If more requests wait, the oldest is answered with the reports that have come.</summary>
    private const int MaxWaiting = 1000;

    private readonly Queue<(ClientCall Call, long Round, Instant Due)> _waiting = new();

    public void OnRequest(Instant now, ClientCall call, Effects effects)
    {
        Invariant.That(_waiting.Count <= MaxWaiting);
        var patience = view.Configuration.Timing.Token;
        _waiting.Enqueue((call, picture.Rounds, now + patience));
        // A member that had not installed the view has ignored the last question.
        if (picture.IsGathering) picture.OnWanted(effects);
        AnswerDue(now, effects);
        if (_waiting.Count > 0) effects.After(patience, new StatusOverdue());
    }

    /// <summary>Answers the requests that need not wait any longer, and asks the members for the others.</summary>
    public void AnswerDue(Instant now, Effects effects)
    {
        while (_waiting.TryPeek(out var oldest))
        {
            Invariant.That(oldest.Round <= picture.Rounds);
            var isKnown = picture.IsWhole && (view.IsHead || picture.Rounds > oldest.Round);
            if (!isKnown && view.Current is not null && now < oldest.Due && _waiting.Count <= MaxWaiting)
            {
                if (!view.IsHead && !picture.IsGathering) picture.OnWanted(effects);
                return;
            }

            Answer(_waiting.Dequeue().Call, effects);
        }
    }

    private void Answer(ClientCall call, Effects effects)
    {
        var reported = picture.Reports.Reported;
        Invariant.That(view.Members.Contains(reported));
        var nodes = new List<NodeSummary>();
        foreach (var node in view.Configuration.AllNodes)
            nodes.Add(new NodeSummary(
                view.Configuration.NameOf(node), view.Members.Contains(node), reported.Contains(node),
                manager.Standby.Contains(node), manager.Maintenance.Contains(node)));
        var parts = view.Configuration.Groups.SelectMany(Summarize).Chunk(StatusTold.MaxResources).ToList();
        if (parts.Count == 0) parts.Add([]);
        for (var i = 0; i < parts.Count; i++)
            effects.Answer(call, new StatusTold(i == 0 ? nodes : [], parts[i]), isLast: i == parts.Count - 1);
    }

    private IEnumerable<ResourceSummary> Summarize(ResourceGroup group)
    {
        Invariant.That(group.Members.Count > 0);
        var obstacle = picture.IsWhole ? picture.WhyNotAsWanted(group) : "";
        foreach (var resource in group.Members)
        {
            var instances = new List<InstanceSummary>();
            foreach (var node in picture.Reports.Reported)
            {
                var status = manager.StatusOf(node, resource.Index);
                if (status is { State: ResourceState.Stopped, FailCount: 0 }) continue;
                instances.Add(new(view.Configuration.NameOf(node), status.State, status.FailCount, status.Reason));
            }

            yield return new ResourceSummary(
                resource.Id, group.Id, manager.IsDisabled(group.Index), manager.IsManaged(group.Index), obstacle,
                instances);
        }
    }
}
