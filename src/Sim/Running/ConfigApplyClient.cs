using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates an operator who runs <c>ocf config apply</c>. The operator sends <see cref="ChangeConfiguration"/>,
/// usually forced, to the nodes in turn until one of them commits or refuses it. First the operator follows the manual:
/// a node to be removed is told to leave, and a node to be added starts with the new file.
/// MODEL: one request is sent at a time, and only the newest waiting file is sent.
/// </summary>
/// <remarks>
/// <c>world.Files[^1]</c> is the newest applied file. A pending file goes through these steps:
/// <list type="number">
/// <item>It waits until some node is ready to accept it. For that, the nodes to be removed must be known off.</item>
/// <item>If it adds nodes, it is sent as a dry run, and then copied to the new nodes.</item>
/// <item>It is sent for real, and again after each answer that is neither a success nor a refusal.</item>
/// </list>
/// </remarks>
internal sealed class ConfigApplyClient(World world, AppliedFiles applied, ActionScheduler scheduler)
{
    private const string Command = "config apply";

    private static readonly long RetryDelay = TimeSpan.FromMilliseconds(200).Ticks;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);
    private static readonly long RepeatLeaveDelay = TimeSpan.FromSeconds(10).Ticks;

    // By node: the incarnation that was last commanded to leave.
    private readonly int[] _incarnationAskedToLeave = new int[world.Configuration.Nodes.Count];

    // The file that waits to be applied, the one last copied to new nodes, and the one last sent.
    private SimFile? _pendingFile;
    private SimFile? _distributedFile;
    private SimFile? _sentFile;

    // The request in progress; null if there is none.
    private SimCall? _call;

    // Whether the loop of SendPending is active, either in a request or waiting for its next attempt.
    private bool _isSending;

    // Counts the requests, to choose the nodes round-robin.
    private int _requestCount;

    // How often an operator had recovered the cluster or restored a node when the pending file was written.
    private int _recoveryCountAtEdit;

    /// <summary>Builds a new cluster file and starts to apply it. It replaces any file that is still pending.</summary>
    /// <param name="edited">The scenario's cluster with the operator's edits.</param>
    /// <param name="change">What the scenario's step changes besides, such as leaving some nodes out.</param>
    public void Apply(ClusterConfiguration edited, ClusterChange change)
    {
        if (_pendingFile is not null && _pendingFile != _sentFile)
            world.Report(node: null, CommandTimelineEntries.FileReplaced);
        var file = world.FileRegistry.Add(RebaseOnNewestFile(edited, change));
        _recoveryCountAtEdit = world.Exemptions.Quorums.RecoveryCount;
        // A change of only the nodes or the fence devices needs no running cluster. Removed names a deleted group.
        var changesNodesOrDevices =
            change is { Removed: null } and ({ Absent.IsEmpty: false } or { Devices.Count: > 0 });
        if (changesNodesOrDevices && world.Nodes.All(node => node.StepCount == 0))
        {
            // No node has run yet, so the nodes simply start with this file. The cluster then has never seen the nodes
            // that the file lacks.
            var initialFile = file.Cluster with { Agreed = new AgreedText((ulong)world.Files.Count, file.Text) };
            applied.Add(initialFile, edited, change);
            foreach (var node in initialFile.AllNodes) world.Nodes[node.Index].Installation.File = initialFile;
            return;
        }

        _pendingFile = file;
        if (!_isSending) SendPending();
    }

    /// <summary>Kills the client, whose file is then not sent again. Returns false if no client runs.</summary>
    public bool Kill()
    {
        if (_call is not { } call) return false;
        if (_pendingFile == _sentFile) _pendingFile = null;
        call.Kill();
        return true;
    }

    private void SendPending()
    {
        _isSending = _pendingFile is not null;
        if (_pendingFile is not { } file) return;
        // While the file waited, commands or a recovery may have changed the newest file. Bring it up to date.
        var recipe = RebaseOnNewestFile(file.Recipe.Edited, file.Recipe.Change);
        if (recipe != file.Recipe) file = world.FileRegistry.Add(recipe);
        if (_recoveryCountAtEdit != world.Exemptions.Quorums.RecoveryCount) file = AdaptToRecovery(file);
        _pendingFile = file;
        var removed = world.Files[^1].AllNodes - file.Cluster.AllNodes;
        AskToLeave(removed);
        SimNode[] ready = [.. world.Nodes.Where(node => IsReady(node, removed))];
        if (ready.Length == 0)
        {
            scheduler.After(RetryDelay, SendPending);
            return;
        }

        var receiver = ready[_requestCount % ready.Length];
        _requestCount++;
        Send(file, receiver, removed);
    }

    /// <summary>
    /// Adapts a pending file to a quorum recovery, which has taken the votes from the lost nodes since the file was
    /// written. Forcing the file unchanged would give those votes back and cost the survivors their quorum, so the
    /// operator removes the votes from it too (scenario `an-edit-that-has-waited-keeps-a-recovery`).
    /// </summary>
    private SimFile AdaptToRecovery(SimFile file)
    {
        var newestFile = world.Files[^1];
        var recipe = file.Recipe;
        var nodesThatLostVotes = (newestFile.MemberNodes & file.Cluster.MemberNodes)
            .Where(node => newestFile.Nodes[node.Index].Votes == 0 && file.Cluster.Nodes[node.Index].Votes > 0);
        return nodesThatLostVotes.IsEmpty
            ? file
            : world.FileRegistry.Add(
                QuorumRecovery.WithoutVotes(file.Cluster, nodesThatLostVotes), recipe, file.OnApplied,
                recipe.Change.CommentBytes);
    }

    /// <summary>
    /// Whether the node can accept the change, judged by what an operator would see in its status: it is a healthy
    /// member with quorum, runs the newest file, and knows that all <paramref name="removed"/> nodes are off.
    /// </summary>
    private bool IsReady(SimNode node, NodeSet removed) =>
        node is { IsHealthy: true, Stack: { Context.IsRemote: false } stack } && world.Truth.Beliefs.IsQuorate(node.Id)
        && stack.Context.Configuration.Agreed.Text == world.Files[^1].Agreed.Text
        && stack.Of<IFencing>().KnownOff.Contains(removed);

    private void Send(SimFile file, SimNode node, NodeSet removed)
    {
        // A file that adds nodes is first sent as a dry run. If it is acceptable, the new nodes get it, and it is sent
        // again.
        var added = file == _distributedFile ? NodeSet.Empty : file.Cluster.AllNodes - world.Files[^1].AllNodes;
        var request = new ChangeConfiguration(
            file.Content, world.Files[^1].Agreed.Number, Timeout, MayForce(file, node), IsDryRun: !added.IsEmpty);
        _sentFile = file;
        if (!removed.IsEmpty) ScheduleLeaveCheck(removed, file);
        SendRequest(node, request, answer =>
        {
            var decided = answer as ChangeDecided;
            if (decided is { Outcome: ChangeOutcome.Acceptable } && _pendingFile == file) CopyToNewNodes(file, added);
            var isDone = decided?.Outcome is ChangeOutcome.Committed or ChangeOutcome.Unchanged;
            // A refusal is final only if the node is still ready. Otherwise the file is tried again.
            var isRefused = decided?.Outcome == ChangeOutcome.Refused && IsReady(node, removed);
            if (isRefused)
                world.Report(node: null, CommandTimelineEntries.NoEffect(Command, $"{decided?.Objections[0].Why}"));
            if ((isDone || isRefused) && _pendingFile == file) _pendingFile = null;
            // After a success, ask the node for the new revision before the next file is sent.
            if (isDone) SendRequest(node, new GetConfiguration(decided?.Revision ?? 0, Timeout), _ => SendPending());
            else scheduler.After(RetryDelay, SendPending);
        });
    }

    /// <summary>
    /// Whether the operator forces the change. The operator does so except in these cases:
    /// <list type="bullet">
    /// <item>The file changes a watchdog.</item>
    /// <item>It renames or regroups resources, so that one id inherits the operator commands of another.</item>
    /// <item>
    /// It deletes or redefines a resource at an old protocol level. At that level the cluster forgets the previous
    /// definition and could not stop the resource, so it is right to refuse the change.
    /// </item>
    /// </list>
    /// </summary>
    private bool MayForce(SimFile file, SimNode node)
    {
        if (!KeepsWatchdogs(file.Cluster)) return false;
        var changesIds = Regrouping.ComputeHeirs(world.Files[^1], file.Cluster).Length != 0;
        if (changesIds) return false;
        var remembersDefinitions = world.Truth.Beliefs.ViewOf(node.Id) is { Level: >= FeatureLevel.Definitions };
        return remembersDefinitions || KeepsDefinitions(file.Cluster);
    }

    private bool KeepsDefinitions(ClusterConfiguration next) => world.Files[^1].Resources.All(each =>
    {
        var index = next.FindResource(each.Id);
        return index >= 0 && each.HasSameDefinition(next.Resources[index]);
    });

    /// <summary>
    /// Whether the change leaves each node's watchdog settings (its "terms", such as the timeout) unchanged. If not,
    /// the operator heeds the warning that the change could reset a node, or wrongly assume that a node was reset.
    /// </summary>
    private bool KeepsWatchdogs(ClusterConfiguration next)
    {
        var current = world.Files[^1];
        var nodesWithChangedWatchdog = (current.AllNodes & next.AllNodes).Where(node =>
            WatchdogTerms.FromDevice(current.FindWatchdog(node)) != WatchdogTerms.FromDevice(next.FindWatchdog(node)));
        return nodesWithChangedWatchdog.IsEmpty;
    }

    private void SendRequest(SimNode node, ClientRequest request, Action<ClientAnswer?> onAnswer)
    {
        _call = new SimCall(node, answer =>
        {
            _call = null;
            // Defer the callback, because the answer arrives during a step of the node.
            scheduler.After(delay: 0, () => onAnswer(answer));
        });
        _call.Send(request);
    }

    private void CopyToNewNodes(SimFile file, NodeSet added)
    {
        _distributedFile = file;
        foreach (var node in added) world.Nodes[node.Index].ClusterFile.Provision(file);
    }

    /// <summary>
    /// Returns the recipe (the inputs from which a file is built) of the newest applied file, with the given edits and
    /// change in place of its own. So the result keeps the keys and nodes that commands have changed meanwhile.
    /// </summary>
    private FileRecipe RebaseOnNewestFile(ClusterConfiguration edited, ClusterChange change)
    {
        var newestRecipe = world.FileRegistry.RecipeOf(world.Files[^1]);
        // Added holds the nodes that the previous change left out, and that 'ocf node add' has brought in since. A new
        // change has its own votes and its own list of nodes to leave out, so it drops what that command has set.
        if (ReferenceEquals(change, newestRecipe.Change)) return newestRecipe with { Edited = edited };
        return new FileRecipe(edited, change, newestRecipe.Keys, newestRecipe.Removed);
    }

    /// <summary>Commands those of the nodes that are healthy and have quorum to leave, once per incarnation.</summary>
    private void AskToLeave(NodeSet nodes)
    {
        foreach (var id in nodes)
        {
            var node = world.Nodes[id.Index];
            if (!node.IsHealthy || !world.Truth.Beliefs.IsQuorate(id)) continue;
            if (_incarnationAskedToLeave[id.Index] == node.SimulatedIncarnation) continue;
            _incarnationAskedToLeave[id.Index] = node.SimulatedIncarnation;
            world.Operators.SendCommand(node, OperatorAction.Leave, id, subject: 0);
        }
    }

    /// <summary>
    /// Checks after a delay whether the nodes to be removed must be told to leave again. A node that has rejoined
    /// blocks its own removal: the other nodes stay on a file that still lists it, and report a reason for lagging. The
    /// check repeats until no other node has such an outdated file, or another file has been sent.
    /// </summary>
    private void ScheduleLeaveCheck(NodeSet nodes, SimFile file) => scheduler.After(RepeatLeaveDelay, () =>
    {
        if (file != _sentFile) return;
        var outdatedNodes =
            world.Nodes.Where(node => !nodes.Contains(node.Id) && node.Installation.File.AllNodes.Overlaps(nodes))
                .ToList();
        if (outdatedNodes.Exists(node => node.Stack?.Of<Reconfiguration>().LagReason is not null)) AskToLeave(nodes);
        if (outdatedNodes.Count > 0) ScheduleLeaveCheck(nodes, file);
    });
}
