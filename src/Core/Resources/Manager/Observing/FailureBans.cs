using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Tracks the nodes on which each resource must not start because it has failed there, as recorded by
/// <see cref="FailureMemory"/> in node attributes. The nodes report these bans themselves too. But a daemon that has
/// just started may not have restored its failures yet, and would otherwise get the resource again.
/// </summary>
internal sealed class FailureBans(ClusterConfiguration configuration)
{
    private readonly NodeSet[] _workingBans = new NodeSet[configuration.Resources.Count];

    /// <summary>The banned nodes, indexed by resource. Each change creates a new list.</summary>
    public IReadOnlyList<NodeSet> Bans { get; private set; } = new NodeSet[configuration.Resources.Count];

    /// <summary>Updates the bans from the failure attributes. Returns true if the bans have changed.</summary>
    public bool Apply(AttributesChanged changed)
    {
        if (changed.IsWhole) Array.Clear(_workingBans); // The list has all attributes, and not only the changes.
        foreach (var (name, value) in changed.Changes)
        {
            if (FailureMemory.FindResourceId(name) is not { } id || configuration.FindNode(name.Owner) is not { } node)
                continue;
            if (configuration.FindResource(id) is not (>= 0 and var resource)) continue;
            Invariant.That(configuration.AllNodes.Contains(node));
            // A failure bans the resource by itself, or once the fail count reaches migration-threshold (zero: never).
            var threshold = configuration.Resources[resource].MigrationThreshold;
            var failures = FailureMemory.ParseAttribute(configuration.Resources[resource], value, out _);
            var isBanned = failures is not null
                && (failures.Ban != ResourceBan.None || (threshold > 0 && failures.FailCount >= threshold));
            _workingBans[resource] = isBanned ? _workingBans[resource] + node : _workingBans[resource] - node;
        }

        if (_workingBans.SequenceEqual(Bans)) return false;
        Bans = [.. _workingBans];
        return true;
    }
}
