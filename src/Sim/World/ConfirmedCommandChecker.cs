using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Checks that confirmed commands stay in force. Once an operator has been answered "done", no agent may start a
/// disabled resource, or start one on a node that is in standby, locked or banned, until an operator asks for the
/// opposite.
/// </summary>
/// <remarks>
/// A command counts as in force only if nothing can have undone it. It is put in <c>_unopposed</c> when it is sent,
/// unless an opposite command is still pending, and moves to <c>_inForce</c> when it is answered "done". Sending an
/// opposite command removes it from both lists at once.
/// </remarks>
internal sealed class ConfirmedCommandChecker(World world)
{
    // The confirmed commands. Each has the view in which it was answered, and the last commit before the answer.
    private readonly List<(OperatorCommand Command, ViewId View, Commit Commit)> _inForce = [];

    // The unanswered commands that no command sent so far can undo.
    private readonly List<SentCommand> _unopposed = [];

    // The commands that undo others, such as an enable. One may still take effect until it is answered "done" or
    // "refused".
    private readonly List<SentCommand> _pendingUndos = [];

    public void OnCommandSent(SentCommand sent)
    {
        var command = sent.Command;
        _pendingUndos.RemoveAll(each => each.Outcome is OperatorOutcome.Done or OperatorOutcome.Refused);
        _inForce.RemoveAll(each => Undoes(command, each.Command));
        _unopposed.RemoveAll(each => Undoes(command, each.Command));

        // For an action that undoes no other action, OperatorActionKind.Undoes is the action itself.
        var isUndoAction = OperatorActionKind.Of(command.Action).Undoes != command.Action;

        // A command with a lifetime can undo another too: a temporary ban replaces a lasting ban, and then expires.
        var hasLifetime = command.Until != 0;
        if (hasLifetime || isUndoAction) _pendingUndos.Add(sent);
        else if (!_pendingUndos.Exists(each => Undoes(each.Command, command))) _unopposed.Add(sent);
    }

    public void OnAnswered(SentCommand sent)
    {
        var isUnopposed = _unopposed.RemoveAll(each => ReferenceEquals(each, sent)) > 0;
        if (isUnopposed && sent.Outcome == OperatorOutcome.Done && ViewOf(sent.Receiver.Id) is { } view)
            _inForce.Add((sent.Command, view, world.Truth.Prohibitions.LastCommit));
    }

    /// <summary>Forgets the commands about nodes and groups that the file no longer contains.</summary>
    public void ForgetDeleted(ClusterConfiguration file)
    {
        _inForce.RemoveAll(each => TargetsDeletedSubject(each.Command, file));
        _unopposed.RemoveAll(each => TargetsDeletedSubject(each.Command, file));
    }

    /// <summary>
    /// Whether an undoing command with this action, such as an enable, was sent for the group and has no outcome yet.
    /// </summary>
    public bool IsUndoPending(OperatorAction action, int group) => _pendingUndos.Exists(each =>
        each.Command.Action == action && each.Command.Resource == group
        && each.Outcome is not (OperatorOutcome.Done or OperatorOutcome.Refused));

    /// <summary>
    /// Whether a temporary ban of the group on this node is still pending, and its lifetime may be over. If it takes
    /// effect now, it replaces the lasting ban and expires at once.
    /// </summary>
    public bool MayEndBan(int group, NodeId node) => _pendingUndos.Exists(each =>
        each.Command is { Action: OperatorAction.Ban } ban && (ban.Resource, ban.Node) == (group, node)
        && world.Truth.Lifetimes.MayHaveExpired(group, ban.Until)
        && each.Outcome is not (OperatorOutcome.Done or OperatorOutcome.Refused));

    /// <summary>
    /// Reports a start that violates a confirmed command. A node that is still in an earlier view is exempt: it cannot
    /// know of the command, and fencing deals with it.
    /// </summary>
    public void OnStart(NodeId node, int resource)
    {
        if (_inForce.Count == 0) return;
        var cluster = world.Configuration;
        var id = cluster.Resources[resource].Id;
        var group = cluster.FindGroupWith(id);
        foreach (var (command, view, commit) in _inForce)
        {
            var isForbidden = command.Action switch
            {
                OperatorAction.Standby or OperatorAction.Lock => command.Node == node,
                OperatorAction.Disable => command.Resource == group,
                OperatorAction.Ban => command.Node == node && command.Resource == group,
                _ => false,
            };
            if (!isForbidden || StaleDecisionExemption.ExcusesEarlierView(world.Facts, MayBeInEarlierView(node, view)))
                continue;
            if (!IsExempt(cluster, commit))
                world.ReportWrongAnswer($"{cluster.NameOf(node)} starts {id}, although an operator was told that "
                    + $"'{OperatorActionKind.Of(command.Action).Word}' is done");
        }
    }

    /// <summary>
    /// Whether the file lacks the command's resource or group, under all its ids, or the command's node.
    /// </summary>
    private bool TargetsDeletedSubject(OperatorCommand command, ClusterConfiguration file)
    {
        if (command.Subject is { } id)
        {
            var idInFile = ResourceAliases.FindCurrentId(file, ResourceAliases.GetOriginalId(id, world.Configuration));
            if (file.FindGroupWith(idInFile) < 0) return true;
        }

        // A disable is about no particular node.
        return command.Action != OperatorAction.Disable && !file.AllNodes.Contains(command.Node);
    }

    private static bool Undoes(OperatorCommand later, OperatorCommand earlier) => (later.Action, earlier.Action) switch
    {
        (OperatorAction.Unstandby, OperatorAction.Standby) or (OperatorAction.Unlock, OperatorAction.Lock) =>
            later.Node == earlier.Node,
        (OperatorAction.Enable, OperatorAction.Disable) or (OperatorAction.Unmove, OperatorAction.Ban) =>
            later.Resource == earlier.Resource,
        // A later ban with a lifetime (Until is not zero) replaces a lasting ban, and then expires.
        (OperatorAction.Ban, OperatorAction.Ban) => later.Resource == earlier.Resource && later.Until != 0,
        _ => false,
    };

    /// <summary>
    /// Whether an exemption applies. Each covers a case in which the acting partition may not know the command.
    /// <paramref name="commit"/> is the last commit before the command was confirmed.
    /// </summary>
    private bool IsExempt(ClusterConfiguration cluster, Commit commit)
    {
        var invariant = OperatorsTestbed.Answered.Id;
        var isCommitAbandoned = world.Truth.Prohibitions.AbandonedCommits.IsAbandoned(commit);
        return QuorumIgnoredExemption.Excuses(world.Facts, invariant)
            || UnfencedPairExemption.ExcusesStart(world.Facts, cluster, invariant)
            || ReplicatedStateLostExemption.Excuses(world.Facts, invariant)
            || SurvivorGivenUpExemption.ExcusesTakeover(world.Facts, cluster)
            || SurvivorGivenUpExemption.Excuses(world.Facts, isCommitAbandoned, invariant);
    }

    /// <summary>
    /// Whether the node may be in an earlier view. That is always true of a remote node, which has no view and may get
    /// an action from any coordinator.
    /// </summary>
    private bool MayBeInEarlierView(NodeId node, ViewId view) =>
        ViewOf(node) is not { } currentView || currentView.CompareTo(view) < 0;

    private ViewId? ViewOf(NodeId node) => world.Truth.Beliefs.ViewOf(node)?.Id;
}
