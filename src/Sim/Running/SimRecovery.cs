using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>Sends the requests of <c>ocf cluster recover</c> and <c>backup</c>, and writes a restored store.</summary>
/// <remarks>
/// The callback of each operation receives null on success, and otherwise the reason for the failure.
/// </remarks>
internal sealed class SimRecovery(World world, AppliedFiles applied, Script script) : IRecoveryActs
{
    private const string NoAnswer = "the node ended before it answered";

    private (List<BackupPart> Parts, SimFile File)? _backup;
    private NodeSet _recovered;

    public bool HasBackup => _backup is not null;

    /// <summary>
    /// Recovers in two requests. The first names no lost nodes and no file, and so only asks for the plan. The second
    /// carries it out.
    /// </summary>
    public void Recover(NodeId node, NodeSet lost, Action<string?> onDone) =>
        Ask<RecoveryPlan>(node, new RecoverCluster(NodeSet.Empty, File: default, By: ""), plan =>
        {
            if (plan is not { Refusal: "" })
            {
                onDone(plan?.Refusal ?? NoAnswer);
                return;
            }

            foreach (var each in lost) world.Truth.Fencing.Confirm(each);
            world.Exemptions.Quorums.OnRecovered(lost);
            world.Truth.Changed |= Aspect.Fencing;
            var running = world.Nodes[node.Index].Program.File;
            var file = world.Drafts.Add(
                Recovery.WithoutVotes(running, plan.Voteless), world.Drafts.RecipeOf(running),
                next => applied.AddRevived(next, running.Agreed.Number));

            // The real command asks the operator for the last epoch only if the survivors cannot estimate it.
            var after = plan.IsUndated && _recovered.Overlaps(lost) ? world.Truth.Beliefs.LastEpoch : 0;
            _recovered += node;
            Ask<RecoveryPlan>(
                node, new RecoverCluster(lost, file.Content, By: "", after),
                done => onDone(done is { Refusal: "" } ? null : done?.Refusal ?? NoAnswer));
        });

    public void Backup(NodeId node, Action<string?> onDone) => Ask<StateTold>(
        node, new ReadState(ClusterEntry.Prefix, IsPrefix: false, IsWatch: false, IsNewest: true, After: 0),
        _ => Fetch(node, next: 0, parts: [], onDone));

    public void Restore(NodeId node, Action<string?> onDone)
    {
        Invariant.That(_backup is not null);
        var (parts, file) = _backup.Value;
        var machine = world.Nodes[node.Index];
        var restoration = new Restoration(parts, machine.Date);
        var why = file.Cluster.AllNodes.Contains(node) ? restoration.Objection : "the backup has no such node";
        if (why is null)
        {
            machine.Disk.Fill(restoration.RecordsOf(node, file.Cluster));
            machine.Keys.Copy(file.KeyFiles);
            machine.Program.Installed = LevelRange.Ours;
            machine.Program.File = file.Cluster with { Agreed = new AgreedText(restoration.Revision, file.Text) };
            applied.AddRevived(machine.Program.File, file.Cluster.Agreed.Number);
        }

        onDone(why);
    }

    private void Fetch(NodeId node, ulong next, List<BackupPart> parts, Action<string?> then) =>
        Ask<BackupTold>(node, new GetBackup(next), response =>
        {
            if (response?.Part is not { } part)
            {
                then(response?.Refusal ?? NoAnswer);
            }
            else if (response.Next != 0)
            {
                Fetch(node, response.Next, [.. parts, part], then);
            }
            else
            {
                _backup = ([.. parts, part], world.Nodes[node.Index].ClusterFile.Copy());
                then(null);
            }
        });

    /// <summary>
    /// Sends a request and defers the callback, because the answer arrives during a step of the node, which a verb must
    /// not disturb.
    /// </summary>
    private void Ask<T>(NodeId node, ClientRequest request, Action<T?> then)
        where T : ClientAnswer =>
        new SimCall(world.Nodes[node.Index], answer => script.After(delay: 0, () => then(answer as T))).Ask(request);
}
