using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// The disaster recovery commands of <c>ocf cluster</c>. Each passes its callback the reason for its failure, or null
/// on success.
/// </summary>
internal interface IRecoveryCommands
{
    bool HasBackup { get; }

    /// <summary>The removed nodes that this node's cluster file no longer lists.</summary>
    NodeSet GetRemovalsKnownTo(NodeId node) => NodeSet.Empty;

    /// <summary>Tells the node to go on without the nodes that are declared lost.</summary>
    /// <param name="lost">The nodes that are declared lost, which have no power.</param>
    void Recover(NodeId node, NodeSet lost, Action<string?> onDone);

    /// <summary>Fetches a backup from the node, and keeps it for <see cref="Restore"/>.</summary>
    void Backup(NodeId node, Action<string?> onDone);

    /// <summary>Restores the last backup onto the empty disk of a machine without power.</summary>
    void Restore(NodeId node, Action<string?> onDone);
}
