using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// What <c>ocf config apply</c> does: it stops what is to be removed, and writes the change into the replicated state
/// at a node whose members all run the last change. MODEL: one change is made at a time, and of those that wait only
/// the newest. The operator tries again until the change is agreed on. A node that is to be removed is told to
/// leave first, and again if it has held the change up for ten seconds.
/// </summary>
internal sealed class ConfigurationOperator(World world, OperatorOrders orders, Script script) : IProgram
{
    private static readonly long Pause = TimeSpan.FromMilliseconds(200).Ticks;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);
    private static readonly long HeldUp = TimeSpan.FromSeconds(10).Ticks;

    // The groups that this operator has disabled.
    private readonly SortedSet<int> _disabled = [];
    private ClusterConfiguration _edited = world.Edited[0];
    private ClusterChange? _wanted;
    private (int Group, NodeId Node)? _preferred;
    private bool _isAtWork;

    // The change with the newest number may not be agreed on yet.
    private bool _isWriting;

    // By node: the life that was told to leave.
    private readonly int[] _toldToLeave = new int[world.Configuration.Nodes.Count];

    private ulong Newest => (ulong)world.Files.Count - 1;

    /// <summary>Whether the group is removed, or is being stopped for that.</summary>
    public bool Removes(int group) => _disabled.Contains(group);

    public void Apply(ClusterConfiguration edited, ClusterChange change)
    {
        _edited = edited;
        if (_wanted is not null) world.Tell(null, CommandStory.FileReplaced);
        if (change is { Absent.IsEmpty: false, Removed: null } && world.Nodes.All(node => node.Steps == 0))
        {
            Install(change);
            return;
        }

        _wanted = change;
        if (_isAtWork) return;
        _isAtWork = true;
        GoOn();
    }

    public void Told(ClientAnswer answer, bool isLast)
    {
        // The entry is there already if an earlier attempt got no answer.
        _isWriting = answer is not StateChanged { Result.Outcome: StateOutcome.Done or StateOutcome.Conflict };
        Ended();
    }

    public void Ended() => script.After(Pause, GoOn);

    /// <summary>The nodes start with that file, so the cluster has never seen those that it lacks.</summary>
    private void Install(ClusterChange change)
    {
        Begin(change);
        _isWriting = false;
        world.JudgeBy(world.Files[^1]);
        foreach (var node in world.Files[^1].AllNodes) world.Nodes[node.Index].Program.File = world.Files[^1];
    }

    private void GoOn()
    {
        if (!_isWriting && _wanted is { } change && IsReadyFor(change)) Begin(change);
        _isAtWork = _isWriting || _wanted is not null;
        if (_isWriting && world.Nodes.FirstOrDefault(IsCoordinator) is { } node) Write(node);
        else if (_isAtWork) script.After(Pause, GoOn);
    }

    private bool IsReadyFor(ClusterChange change)
    {
        // An order to enable a group could overtake the one to disable it.
        if (!_disabled.All(orders.IsSwitched)) return false;
        if (change.Removed is { } group)
        {
            if (_disabled.Add(group)) orders.Give(OperatorAction.Disable, default, group);
            if (!orders.IsSwitched(group) || world.Configuration.Groups[group].Members.Any(IsActive)) return false;
        }

        var removed = world.Files[^1].AllNodes & change.Absent;
        Dismiss(removed);
        return world.Nodes.Any(node => IsCoordinator(node) && node.Program.File.Agreed.Number == Newest
            && node.Stack is { } stack && SettingList.AreSame(stack.Context.Configuration, node.Program.File)
            && stack.Of<IManager>().KnowsAll && stack.Of<IFencing>().KnownOff.Contains(removed));
    }

    private void Dismiss(NodeSet nodes)
    {
        foreach (var id in nodes)
        {
            var node = world.Nodes[id.Index];
            if (!node.IsWell || !world.Truth.Beliefs.IsQuorate(id) || _toldToLeave[id.Index] == node.Life) continue;
            _toldToLeave[id.Index] = node.Life;
            world.Operators.Give(node, OperatorAction.Leave, id, 0);
        }
    }

    private void DismissAgain(NodeSet nodes, ulong change) => script.After(HeldUp, () =>
    {
        if (change != Newest) return;
        Dismiss(nodes);
        if (world.Nodes.Any(node => !nodes.Contains(node.Id) && node.Program.File.AllNodes.Overlaps(nodes)))
            DismissAgain(nodes, change);
    });

    /// <summary>The node cannot tell that file from one that was edited by hand.</summary>
    private static void StartWith(ClusterConfiguration file, SimNode node)
    {
        node.Program.File = file with { Agreed = new AgreedText(node.Program.File.Agreed.Number, "") };
        if (!node.IsRunning) return;
        node.StopDaemon("is restarted with the file that adds it");
        node.StartDaemon();
    }

    private void Begin(ClusterChange change)
    {
        _wanted = null;
        var next = change.AppliedTo(_edited) with { Agreed = new AgreedText(Newest + 1, "a cluster file") };
        if (!next.Quorum.TwoNode && VoteChange.CanSplit(world.Files[^1], next))
        {
            world.Tell(null, CommandStory.NoEffect("config apply", "two halves could have quorum at once"));
            return;
        }

        foreach (var group in _disabled.Where(each => each != change.Removed).ToArray())
        {
            _disabled.Remove(group);
            var isToRun = world.Configuration.Groups[group].Started;
            orders.Give(isToRun ? OperatorAction.Enable : OperatorAction.Disable, default, group);
        }

        if (change.Preferred is var (preferred, node)) world.Truth.Orders.Add(OperatorAction.Move, node, preferred);
        // In an opt-in cluster the preference may have been all that admitted the group to its node.
        if (!next.Properties.SymmetricCluster && _preferred != change.Preferred && _preferred is var (former, place))
            world.Truth.Orders.Add(OperatorAction.Ban, place, former);
        _preferred = change.Preferred;
        // A command may have been confirmed after the last change began, and before the coordinator applied that.
        world.Operators.Confirmed.ForgetDeleted(world.Files[^1]);
        world.Operators.Confirmed.ForgetDeleted(next);
        var last = world.Files[^1].AllNodes;
        foreach (var added in next.AllNodes - last) StartWith(next, world.Nodes[added.Index]);
        world.Truth.Orders.Add(world.Edited[^1], _edited);
        world.Files.Add(next);
        world.Edited.Add(_edited);
        if (!next.AllNodes.Contains(last)) DismissAgain(last - next.AllNodes, Newest);
        _isWriting = true;
    }

    private void Write(SimNode node)
    {
        var key = ConfigurationChanges.KeyOf(Newest);
        var write = new ChangeState([new(key, 0)], [new(key, world.Files[^1].Agreed.Text)], "", Patience);
        node.Schedule(0, NodeInput.Command, 0, write with { Call = node.Programs.Connect(this) });
    }

    private bool IsActive(Resource resource) => !world.Truth.Resource(resource.Index).ActiveOn.IsEmpty;

    private static bool IsCoordinator(SimNode node) => node.IsWell && node.Stack?.Of<IManager>().IsCoordinator == true;
}
