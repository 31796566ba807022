using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates an operator who runs <c>ocf cluster recover</c>, <c>backup</c> and <c>restore</c>. The first two send
/// requests to a simulated node, and a restore writes directly to the node's disk.
/// </summary>
/// <remarks>
/// The callback of each operation receives null on success, and otherwise the reason for the failure.
/// </remarks>
internal sealed class SimRecovery(World world, AppliedFiles appliedFiles, ActionScheduler scheduler) : IRecoveryCommands
{
    private const string NoAnswer = "the node ended before it answered";

    // The last complete backup, with the cluster file at that time; null before the first.
    private (List<BackupPart> Parts, SimFile File)? _backup;

    // The nodes on which a recovery has been run.
    private NodeSet _recoveredNodes;

    public bool HasBackup => _backup is not null;

    public NodeSet GetRemovalsKnownTo(NodeId node) =>
        world.RemovedNodes - world.Nodes[node.Index].Installation.File.AllNodes;

    /// <summary>
    /// Recovers in two requests. The first names no lost nodes and no file, and so only asks for the plan. The second
    /// carries it out.
    /// </summary>
    public void Recover(NodeId node, NodeSet lost, Action<string?> onDone) =>
        SendRequest<RecoveryPlan>(node, new RecoverCluster(NodeSet.Empty, File: default, By: ""), plan =>
        {
            // The plan is null if the node did not answer. An empty Refusal means that the node agrees.
            if (plan is not { Refusal: "" })
            {
                onDone(plan?.Refusal ?? NoAnswer);
                return;
            }

            // By recovering, the operator vouches that the lost nodes are off.
            foreach (var each in lost) world.Truth.Fencing.RecordOperatorConfirmation(each);
            world.Exemptions.Quorums.OnRecovered(lost);
            world.Truth.ChangedAspects |= Aspect.Fencing;

            // Register the new cluster file, so that the simulator and its checkers know it.
            var runningFile = world.Nodes[node.Index].Installation.File;
            var file = world.FileRegistry.Add(
                QuorumRecovery.WithPlannedVotes(runningFile, plan), world.FileRegistry.RecipeOf(runningFile),
                next => appliedFiles.AddRecovered(next, runningFile.Agreed.Number));

            // If a node that is now lost ran an earlier recovery, the new epoch must exceed the epoch of that recovery.
            // Normally it does, because the survivors compute the epoch from the date. If they have no date, the real
            // command asks the operator for the last epoch. Zero means that the operator gives none.
            var needsLastEpoch = plan.IsUndated && _recoveredNodes.Overlaps(lost);
            var lastEpoch = needsLastEpoch ? world.Truth.Beliefs.LastEpoch : 0;
            _recoveredNodes += node;
            SendRequest<RecoveryPlan>(
                node, new RecoverCluster(lost, file.Content, By: "", lastEpoch),
                result => onDone(result is { Refusal: "" } ? null : result?.Refusal ?? NoAnswer));
        });

    /// <summary>
    /// Takes a backup from the node. A read of the newest state comes first, only to bring the node up to date, so its
    /// answer is ignored.
    /// </summary>
    public void Backup(NodeId node, Action<string?> onDone) => SendRequest<StateTold>(
        node, new ReadState(ClusterEntry.Prefix, IsPrefix: false, IsWatch: false, IsNewest: true, After: 0),
        _ => FetchBackupParts(node, next: 0, parts: [], onDone));

    /// <summary>Writes the last backup, with its cluster file and keys, to the node's disk.</summary>
    public void Restore(NodeId node, Action<string?> onDone)
    {
        Invariant.That(_backup is not null);
        var (parts, file) = _backup.Value;
        var machine = world.Nodes[node.Index];
        var restorer = new BackupRestorer(parts, machine.Date);
        var refusal = file.Cluster.AllNodes.Contains(node) ? restorer.RefusalReason : "the backup has no such node";
        if (refusal is null)
        {
            machine.Disk.Preload(restorer.CreateRecords(node, file.Cluster));
            machine.Keys.InstallKeys(file.KeyFiles);
            machine.Installation.InstalledLevels = LevelRange.Ours;
            machine.Installation.File = file.Cluster with { Agreed = new AgreedText(restorer.Revision, file.Text) };
            appliedFiles.AddRecovered(machine.Installation.File, file.Cluster.Agreed.Number);
        }

        onDone(refusal);
    }

    /// <summary>
    /// Fetches the remaining parts of a backup, one per request. <paramref name="next"/> is zero in the first request,
    /// and a response's <c>Next</c> is zero after the last part.
    /// </summary>
    private void FetchBackupParts(NodeId node, ulong next, List<BackupPart> parts, Action<string?> onDone) =>
        SendRequest<BackupTold>(node, new GetBackup(next), response =>
        {
            if (response?.Part is not { } part)
            {
                onDone(response?.Refusal ?? NoAnswer);
            }
            else if (response.Next != 0)
            {
                FetchBackupParts(node, response.Next, [.. parts, part], onDone);
            }
            else
            {
                _backup = ([.. parts, part], world.Nodes[node.Index].ClusterFile.CreateCopy());
                onDone(null);
            }
        });

    /// <summary>
    /// Sends a request, and passes the answer to the callback, or null if the node ends first. The callback is deferred
    /// because the answer arrives while the node is handling an input, and the scenario must not act in the middle of
    /// that.
    /// </summary>
    private void SendRequest<T>(NodeId node, ClientRequest request, Action<T?> onDone)
        where T : ClientAnswer =>
        new SimCall(world.Nodes[node.Index], answer => scheduler.After(delay: 0, () => onDone(answer as T)))
            .Send(request);
}
