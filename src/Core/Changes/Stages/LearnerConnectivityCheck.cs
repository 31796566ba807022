using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Checks, before a new cluster file is committed, that each node that it adds has completed a round trip with every
/// member. Until then the new nodes are only learners. Otherwise a node behind a firewall would raise the quorum
/// threshold and be fenced (scenario <c>a-learner-behind-a-firewall-changes-nothing</c>).
/// </summary>
internal sealed class LearnerConnectivityCheck(
    ChangeContext context, NodeStageTracker stages, ClusterConfiguration next)
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(20);

    private readonly NodeSet _learners = next.AllNodes - context.Configuration.AllNodes;
    private readonly long _timerId = context.NextId();

    // How many invitations are written. An invitation is an entry in the replicated state that makes a node a learner.
    private int _completedInvitations;
    private bool _isOverdue;

    public bool IsFinished => _isOverdue || LearnersWithUnreachedMembers.IsEmpty;

    private NodeSet LearnersWithUnreachedMembers => _learners.Where(node => !GetUnreachedMembers(node).IsEmpty);

    /// <summary>
    /// Invites the new nodes as learners, and starts the timer. The check uses at most half of the request's
    /// <paramref name="timeout"/>, which leaves the rest for the commit.
    /// </summary>
    public void Begin(TimeSpan timeout, Effects effects)
    {
        foreach (var node in _learners)
            effects.Raise(context.RestrictToCurrentView(stages.CreateInviteCommand(node, next), this));
        effects.After(new TimeSpan(Math.Min(timeout.Ticks / 2, MaxWait.Ticks)), new ChangeTimer(_timerId));
    }

    /// <summary>Counts the written invitations, whose <c>Purpose</c> is this object, and notices the timeout.</summary>
    public void Handle(Event @event)
    {
        if (@event is ComponentCommandDone done && done.Purpose == this) _completedInvitations++;
        _isOverdue |= @event is ChangeTimer timer && timer.Id == _timerId;
    }

    /// <summary>Objects to each learner that has not had a round trip with every member.</summary>
    public IEnumerable<Objection> FindObjections(bool canBeForced) =>
        from node in _learners
        let unreached = GetUnreachedMembers(node)
        where !unreached.IsEmpty
        select new Objection(
            $"the new node '{next.NameOf(node)}' has not answered '{context.Configuration.NameOf(unreached.Lowest)}'; "
            + "start it with this file and the present key, and open the cluster's UDP port in both directions",
            canBeForced);

    /// <summary>
    /// Returns the members that have had no round trip with the learner. Until all invitations of this check are
    /// written, the recorded round trips belong to an earlier attempt, and are ignored.
    /// </summary>
    private NodeSet GetUnreachedMembers(NodeId learner)
    {
        var members = context.PresentNodes & context.Configuration.MemberNodes;
        var reached = _completedInvitations < _learners.Count ? NodeSet.Empty : stages.GetReachedMembers(learner);
        return members - reached;
    }
}
