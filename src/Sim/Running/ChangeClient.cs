using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// An operator who sends <see cref="ChangeConfiguration"/>, forced, to the nodes in turn until one decides. Before that
/// the operator does what the manual asks for: a node to be removed leaves, and one to be added starts with the file.
/// MODEL: one request is sent at a time, and of the files that wait only the newest.
/// </summary>
internal sealed class ChangeClient(World world, AppliedFiles applied, Script script)
{
    private const string Command = "config apply";

    private static readonly long RetryDelay = TimeSpan.FromMilliseconds(200).Ticks;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);
    private static readonly long HeldUp = TimeSpan.FromSeconds(10).Ticks;

    // By node: the incarnation that was told to leave.
    private readonly int[] _toldToLeave = new int[world.Configuration.Nodes.Count];
    private SimFile? _wanted;
    private SimFile? _distributed;
    private SimFile? _sent;
    private SimCall? _call;
    private bool _isAtWork;
    private int _turn;

    // How many recoveries there had been when the file that waits was written.
    private int _revivals;

    public void Apply(ClusterConfiguration edited, ClusterChange change)
    {
        if (_wanted is not null && _wanted != _sent) world.Report(null, CommandStory.FileReplaced);
        var file = world.Drafts.Add(Rebased(edited, change));
        _revivals = world.Exemptions.Quorums.Revivals;
        if (change is { Removed: null } and ({ Absent.IsEmpty: false } or { Devices.Count: > 0 })
            && world.Nodes.All(node => node.Steps == 0))
        {
            // The nodes start with that file, so the cluster has never seen those that it lacks.
            var first = file.Cluster with { Agreed = new AgreedText((ulong)world.Files.Count, file.Text) };
            applied.Add(first, edited, change);
            foreach (var node in first.AllNodes) world.Nodes[node.Index].Program.File = first;
            return;
        }

        _wanted = file;
        if (!_isAtWork) GoOn();
    }

    /// <returns>False if no client runs.</returns>
    public bool Kill()
    {
        if (_call is not { } call) return false;
        if (_wanted == _sent) _wanted = null;
        call.Kill();
        return true;
    }

    private void GoOn()
    {
        _isAtWork = _wanted is not null;
        if (_wanted is not { } file) return;
        if (Rebased(file.Recipe.Edited, file.Recipe.Change) is var recipe && recipe != file.Recipe)
            _wanted = file = world.Drafts.Add(recipe);
        if (_revivals != world.Exemptions.Quorums.Revivals) _wanted = file = KeepingRecovery(file);
        var removed = world.Files[^1].AllNodes - file.Cluster.AllNodes;
        AskToLeave(removed);
        SimNode[] ready = [.. world.Nodes.Where(node => IsReady(node, removed))];
        if (ready.Length == 0) script.After(RetryDelay, GoOn);
        else Send(file, ready[_turn++ % ready.Length], removed);
    }

    /// <summary>
    /// A forced file from before a recovery would give the lost nodes their votes back, and take the quorum of the
    /// survivors. So the operator edits the recovered one (an-edit-that-has-waited-keeps-a-recovery).
    /// </summary>
    private SimFile KeepingRecovery(SimFile file)
    {
        var (last, recipe) = (world.Files[^1], file.Recipe);
        var voteless = (last.MemberNodes & file.Cluster.MemberNodes)
            .Those(node => last.Nodes[node.Index].Votes == 0 && file.Cluster.Nodes[node.Index].Votes > 0);
        return voteless.IsEmpty
            ? file
            : world.Drafts.Add(
                Recovery.WithoutVotes(file.Cluster, voteless), recipe, file.Applied, recipe.Change.Length);
    }

    /// <summary>What an operator reads in the status of a node.</summary>
    private bool IsReady(SimNode node, NodeSet removed) =>
        node is { IsHealthy: true, Stack: { Context.IsRemote: false } stack } && world.Truth.Beliefs.IsQuorate(node.Id)
        && stack.Context.Configuration.Agreed.Text == world.Files[^1].Agreed.Text
        && stack.Of<IFencing>().KnownOff.Contains(removed);

    private void Send(SimFile file, SimNode node, NodeSet removed)
    {
        var added = file == _distributed ? NodeSet.Empty : file.Cluster.AllNodes - world.Files[^1].AllNodes;
        var request = new ChangeConfiguration(
            file.Content, world.Files[^1].Agreed.Number, Timeout, MayForce(file, node), IsDryRun: !added.IsEmpty);
        _sent = file;
        if (!removed.IsEmpty) RepeatLeave(removed, file);
        Ask(node, request, answer =>
        {
            var decided = answer as ChangeDecided;
            if (decided is { Outcome: ChangeOutcome.Acceptable } && _wanted == file) Distribute(file, added);
            var isDone = decided?.Outcome is ChangeOutcome.Committed or ChangeOutcome.Unchanged;
            var isRefused = decided?.Outcome == ChangeOutcome.Refused && IsReady(node, removed);
            if (isRefused) world.Report(null, CommandStory.NoEffect(Command, $"{decided?.Objections[0].Why}"));
            if ((isDone || isRefused) && _wanted == file) _wanted = null;
            if (isDone) Ask(node, new GetConfiguration(decided?.Revision ?? 0, Timeout), _ => GoOn());
            else script.After(RetryDelay, GoOn);
        });
    }

    /// <summary>During an upgrade the cluster rightly refuses to delete or redefine what may be running.</summary>
    private bool MayForce(SimFile file, SimNode node) => KeepsWatchdogs(file.Cluster)
        && Regrouping.HeirsBetween(world.Files[^1], file.Cluster).Length == 0
        && (world.Truth.Beliefs.ViewOf(node.Id) is { Level: >= FeatureLevel.Definitions }
            || world.Files[^1].Resources.All(each => file.Cluster.FindResource(each.Id) is >= 0 and var index
                && each.HasSameDefinition(file.Cluster.Resources[index])));

    /// <summary>The operator heeds a warning that a change would reset a node, or take it for reset.</summary>
    private bool KeepsWatchdogs(ClusterConfiguration next) => (world.Files[^1].AllNodes & next.AllNodes)
        .Those(node => WatchdogTerms.Of(world.Files[^1].WatchdogOf(node)) != WatchdogTerms.Of(next.WatchdogOf(node)))
        .IsEmpty;

    private void Ask(SimNode node, ClientRequest request, Action<ClientAnswer?> then)
    {
        _call = new SimCall(node, answer =>
        {
            _call = null;
            // The answer comes within a step of the node.
            script.After(0, () => then(answer));
        });
        _call.Ask(request);
    }

    private void Distribute(SimFile file, NodeSet added)
    {
        _distributed = file;
        foreach (var node in added) world.Nodes[node.Index].ClusterFile.Provision(file);
    }

    /// <summary>The operator's file keeps the keys and the nodes that commands have changed.</summary>
    private FileRecipe Rebased(ClusterConfiguration edited, ClusterChange change)
    {
        var last = world.Drafts.RecipeOf(world.Files[^1]);
        var added = ReferenceEquals(change, last.Change) ? last.Added : NodeSet.Empty;
        return last with { Edited = edited, Change = change, Added = added };
    }

    private void AskToLeave(NodeSet nodes)
    {
        foreach (var id in nodes)
        {
            var node = world.Nodes[id.Index];
            if (!node.IsHealthy || !world.Truth.Beliefs.IsQuorate(id)) continue;
            if (_toldToLeave[id.Index] == node.IncarnationCount) continue;
            _toldToLeave[id.Index] = node.IncarnationCount;
            world.Operators.Give(node, OperatorAction.Leave, id, 0);
        }
    }

    /// <summary>A node that has joined again holds up its removal, and the logs of the others say so.</summary>
    private void RepeatLeave(NodeSet nodes, SimFile file) => script.After(HeldUp, () =>
    {
        if (file != _sent) return;
        var behind = world.Nodes.Where(node => !nodes.Contains(node.Id) && node.Program.File.AllNodes.Overlaps(nodes))
            .ToList();
        if (behind.Exists(node => node.Stack?.Of<Reconfiguration>().Obstacle is not null)) AskToLeave(nodes);
        if (behind.Count > 0) RepeatLeave(nodes, file);
    });
}
