using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>The commands of <c>ocf cluster</c> for a disaster. Each reports why it has failed, or null.</summary>
internal interface IRecoveryActs
{
    bool HasBackup { get; }

    /// <param name="lost">They have no power.</param>
    void Recover(NodeId node, NodeSet lost, Action<string?> then);

    void Backup(NodeId node, Action<string?> then);

    /// <summary>Restores the last backup onto the empty disk of a machine without power.</summary>
    void Restore(NodeId node, Action<string?> then);
}
