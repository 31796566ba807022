using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates an operator who sends a forced <see cref="ChangeConfiguration"/> to the nodes in turn until one decides.
/// First the operator follows the manual: a node to be removed is told to leave, and a node to be added starts with the
/// new file. MODEL: one request is sent at a time, and only the newest waiting file is sent.
/// </summary>
internal sealed class ConfigApplyClient(World world, AppliedFiles applied, ActionScheduler script)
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
    private SimCall? _call;
    private bool _isSending;

    // Counts the requests, to choose the nodes round-robin.
    private int _requestCount;

    // The number of recoveries at the time the waiting file was written.
    private int _recoveryCount;

    public void Apply(ClusterConfiguration edited, ClusterChange change)
    {
        if (_pendingFile is not null && _pendingFile != _sentFile)
            world.Report(node: null, CommandTimelineEntries.FileReplaced);
        var file = world.FileRegistry.Add(RebaseOnNewestFile(edited, change));
        _recoveryCount = world.Exemptions.Quorums.RecoveryCount;
        if (change is { Removed: null } and ({ Absent.IsEmpty: false } or { Devices.Count: > 0 })
            && world.Nodes.All(node => node.StepCount == 0))
        {
            // The nodes start with that file, so the cluster has never seen those that it lacks.
            var first = file.Cluster with { Agreed = new AgreedText((ulong)world.Files.Count, file.Text) };
            applied.Add(first, edited, change);
            foreach (var node in first.AllNodes) world.Nodes[node.Index].Program.File = first;
            return;
        }

        _pendingFile = file;
        if (!_isSending) SendPending();
    }

    /// <returns>False if no client runs.</returns>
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
        var recipe = RebaseOnNewestFile(file.Recipe.Edited, file.Recipe.Change);
        if (recipe != file.Recipe) file = world.FileRegistry.Add(recipe);
        if (_recoveryCount != world.Exemptions.Quorums.RecoveryCount) file = AdaptToRecovery(file);
        _pendingFile = file;
        var removed = world.Files[^1].AllNodes - file.Cluster.AllNodes;
        AskToLeave(removed);
        SimNode[] ready = [.. world.Nodes.Where(node => IsReady(node, removed))];
        if (ready.Length == 0) script.After(RetryDelay, SendPending);
        else Send(file, ready[_requestCount++ % ready.Length], removed);
    }

    /// <summary>
    /// Adapts a waiting file to a recovery that has happened since. Forcing the old file would give the lost nodes
    /// their votes back and cost the survivors their quorum, so the operator edits the recovered file instead
    /// (an-edit-that-has-waited-keeps-a-recovery).
    /// </summary>
    private SimFile AdaptToRecovery(SimFile file)
    {
        var last = world.Files[^1];
        var recipe = file.Recipe;
        var voteless = (last.MemberNodes & file.Cluster.MemberNodes)
            .Where(node => last.Nodes[node.Index].Votes == 0 && file.Cluster.Nodes[node.Index].Votes > 0);
        return voteless.IsEmpty
            ? file
            : world.FileRegistry.Add(
                QuorumRecovery.WithoutVotes(file.Cluster, voteless), recipe, file.OnApplied,
                recipe.Change.CommentBytes);
    }

    /// <summary>Whether the node can accept the change, judged by what an operator would see in its status.</summary>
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
        if (!removed.IsEmpty) RepeatLeave(removed, file);
        SendRequest(node, request, answer =>
        {
            var decided = answer as ChangeDecided;
            if (decided is { Outcome: ChangeOutcome.Acceptable } && _pendingFile == file) Distribute(file, added);
            var isDone = decided?.Outcome is ChangeOutcome.Committed or ChangeOutcome.Unchanged;
            var isRefused = decided?.Outcome == ChangeOutcome.Refused && IsReady(node, removed);
            if (isRefused)
                world.Report(node: null, CommandTimelineEntries.NoEffect(Command, $"{decided?.Objections[0].Why}"));
            if ((isDone || isRefused) && _pendingFile == file) _pendingFile = null;
            if (isDone) SendRequest(node, new GetConfiguration(decided?.Revision ?? 0, Timeout), _ => SendPending());
            else script.After(RetryDelay, SendPending);
        });
    }

    /// <summary>
    /// Whether the operator forces the change. Among other cases, it is not forced during an upgrade, when the cluster
    /// rightly refuses to delete or redefine a resource that may be running.
    /// </summary>
    private bool MayForce(SimFile file, SimNode node) => KeepsWatchdogs(file.Cluster)
        && Regrouping.ComputeHeirs(world.Files[^1], file.Cluster).Length == 0
        && (world.Truth.Beliefs.ViewOf(node.Id) is { Level: >= FeatureLevel.Definitions }
            || world.Files[^1].Resources.All(each => file.Cluster.FindResource(each.Id) is >= 0 and var index
                && each.HasSameDefinition(file.Cluster.Resources[index])));

    /// <summary>
    /// Whether the change leaves the terms of all watchdogs unchanged. If not, the operator heeds the warning that it
    /// could reset a node, or wrongly assume that a node was reset.
    /// </summary>
    private bool KeepsWatchdogs(ClusterConfiguration next) => (world.Files[^1].AllNodes & next.AllNodes)
        .Where(node => WatchdogTerms.FromDevice(world.Files[^1].FindWatchdog(node)) != WatchdogTerms.FromDevice(
            next.FindWatchdog(node)))
        .IsEmpty;

    private void SendRequest(SimNode node, ClientRequest request, Action<ClientAnswer?> onAnswer)
    {
        _call = new SimCall(node, answer =>
        {
            _call = null;
            // Defer the callback, because the answer arrives during a step of the node.
            script.After(delay: 0, () => onAnswer(answer));
        });
        _call.Send(request);
    }

    private void Distribute(SimFile file, NodeSet added)
    {
        _distributedFile = file;
        foreach (var node in added) world.Nodes[node.Index].ClusterFile.Provision(file);
    }

    /// <summary>
    /// Rebases an edit on the newest file, so that it keeps the keys and nodes that commands have changed.
    /// </summary>
    private FileRecipe RebaseOnNewestFile(ClusterConfiguration edited, ClusterChange change)
    {
        var last = world.FileRegistry.RecipeOf(world.Files[^1]);
        var added = ReferenceEquals(change, last.Change) ? last.Added : NodeSet.Empty;
        return last with { Edited = edited, Change = change, Added = added };
    }

    private void AskToLeave(NodeSet nodes)
    {
        foreach (var id in nodes)
        {
            var node = world.Nodes[id.Index];
            if (!node.IsHealthy || !world.Truth.Beliefs.IsQuorate(id)) continue;
            if (_incarnationAskedToLeave[id.Index] == node.IncarnationCount) continue;
            _incarnationAskedToLeave[id.Index] = node.IncarnationCount;
            world.Operators.SendCommand(node, OperatorAction.Leave, id, subject: 0);
        }
    }

    /// <summary>
    /// Repeats the leave command later if needed. A node that has rejoined blocks its own removal, and the other nodes
    /// log that.
    /// </summary>
    private void RepeatLeave(NodeSet nodes, SimFile file) => script.After(RepeatLeaveDelay, () =>
    {
        if (file != _sentFile) return;
        var outdatedNodes =
            world.Nodes.Where(node => !nodes.Contains(node.Id) && node.Program.File.AllNodes.Overlaps(nodes))
                .ToList();
        if (outdatedNodes.Exists(node => node.Stack?.Of<Reconfiguration>().LagReason is not null)) AskToLeave(nodes);
        if (outdatedNodes.Count > 0) RepeatLeave(nodes, file);
    });
}
