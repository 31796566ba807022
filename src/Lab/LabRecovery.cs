using Ocf.Kernel;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>An operator who runs <c>ocf cluster recover</c>, <c>backup</c> and <c>restore</c>.</summary>
internal sealed class LabRecovery(LabCluster lab, LabShell shell, string folder) : IRecoveryCommands
{
    private readonly string _backupPath = Path.Combine(folder, "backup");

    /// <summary>The configuration at the time of the backup, or null if there is no backup.</summary>
    private Configuration.ClusterConfiguration? _backedUpCluster;

    public bool HasBackup => _backedUpCluster is not null;

    public void Recover(NodeId node, NodeSet lost, Action<string?> onDone)
    {
        foreach (var each in lost) lab.Truth.Fencing.RecordOperatorConfirmation(each);
        var names = LabShell.Quote(string.Join(',', lost.Select(lab.Cluster.NameOf)));
        RunClusterCommand($"recover --lost {names} --socket {lab[node].ControlSocket}", onDone, () =>
        {
            // Mirror the recovery in the configuration that the checkers use: the lost nodes have no votes any more.
            var cluster = lab.Cluster;
            var votes = cluster.MemberNodes.Select(each => lost.Contains(each) ? 0 : cluster.Nodes[each.Index].Votes);
            if (!cluster.Quorum.TwoNode) lab.Cluster = new ClusterChange { Votes = votes }.AppliedTo(cluster);
        });
    }

    public void Backup(NodeId node, Action<string?> onDone) =>
        RunClusterCommand(
            $"backup {_backupPath} --socket {lab[node].ControlSocket}", onDone, () => _backedUpCluster = lab.Cluster);

    public void Restore(NodeId node, Action<string?> onDone) => RunClusterCommand(
        $"restore {_backupPath} --config {lab.ClusterFileOf(lab[node])} --node {lab[node].Name} --data "
        + $"{lab[node].DataDirectory}", onDone,
        () => lab.Cluster = _backedUpCluster ?? lab.Cluster);

    /// <summary>Runs an <c>ocf cluster</c> command, and passes on its error text, or null on success.</summary>
    private void RunClusterCommand(string arguments, Action<string?> onDone, Action onSuccess) =>
        shell.Start($"exec {LabProgram.Current.QuotedCommand} cluster {arguments}", result => lab.Loop.Post(() =>
        {
            var isDone = result is { End: ChildEnd.Exited, Code: 0 };
            if (isDone) onSuccess();
            onDone(isDone ? null : result.Error.Trim());
        }));
}
