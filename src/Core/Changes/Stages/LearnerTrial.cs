using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Keeps the nodes that a file adds as learners until each has completed a round trip with every member. Otherwise a
/// node behind a firewall would raise the quorum threshold and be fenced (a-learner-behind-a-firewall-changes-nothing).
/// </summary>
internal sealed class LearnerTrial(ChangeContext context, NodeStages stages, ClusterConfiguration next)
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(20);

    private readonly NodeSet _learners = next.AllNodes - context.Configuration.AllNodes;
    private readonly long _timer = context.NextId();

    // How many of the commands that write the learners' stage entries have completed.
    private int _invited;
    private bool _isOverdue;

    public bool IsOver => _isOverdue || _learners.Where(node => !UnreachedBy(node).IsEmpty).IsEmpty;

    /// <param name="timeout">The timeout of the request. At least half of it is left for the commit.</param>
    public void Begin(TimeSpan timeout, Effects effects)
    {
        foreach (var node in _learners) effects.Raise(context.InThisView(stages.Invite(node, next), this));
        effects.After(new TimeSpan(Math.Min(timeout.Ticks / 2, MaxWait.Ticks)), new ChangeTimer(_timer));
    }

    public void Handle(Event @event)
    {
        if (@event is ComponentCommandDone done && done.Purpose == this) _invited++;
        _isOverdue |= @event is ChangeTimer timer && timer.Id == _timer;
    }

    /// <summary>Objects to each learner that has not had a round trip with every member.</summary>
    public IEnumerable<Objection> Judge(bool canBeForced) =>
        from node in _learners
        let members = UnreachedBy(node)
        where !members.IsEmpty
        select new Objection(
            $"the new node '{next.NameOf(node)}' has not answered '{context.Configuration.NameOf(members.Lowest)}'; "
            + "start it with this file and the present key, and open the cluster's UDP port in both directions",
            canBeForced);

    /// <summary>
    /// Returns the members that have had no round trip with the learner. Answers are ignored until this trial's entries
    /// are written, because they belong to an earlier attempt.
    /// </summary>
    private NodeSet UnreachedBy(NodeId learner)
    {
        var members = context.Present & context.Configuration.MemberNodes;
        var reached = _invited < _learners.Count ? NodeSet.Empty : stages.ReachedBy(learner);
        return members - reached;
    }
}
