using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The disaster recovery commands of <c>ocf cluster</c>. Each passes its callback the reason for its failure, or null
/// on success.
/// </summary>
internal interface IRecoveryCommands
{
    bool HasBackup { get; }

    /// <param name="lost">The nodes that are declared lost, which have no power.</param>
    void Recover(NodeId node, NodeSet lost, Action<string?> onDone);

    void Backup(NodeId node, Action<string?> onDone);

    /// <summary>Restores the last backup onto the empty disk of a machine without power.</summary>
    void Restore(NodeId node, Action<string?> onDone);
}
