using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Where a resource must not start because it has failed there, as <see cref="FailureMemory"/> has it. A node whose
/// process has just started may have yet to recall that, and would get the resource again.
/// </summary>
internal sealed class EarlierFailures(ClusterConfiguration configuration)
{
    private readonly NodeSet[] _bans = new NodeSet[configuration.Resources.Count];

    /// <summary>By resource; another list after each change.</summary>
    public IReadOnlyList<NodeSet> Bans { get; private set; } = new NodeSet[configuration.Resources.Count];

    /// <returns>False if nothing of this has changed.</returns>
    public bool Take(AttributesChanged changed)
    {
        if (changed.IsWhole) Array.Clear(_bans);
        foreach (var (name, value) in changed.Changes)
        {
            if (FailureMemory.ResourceOf(name) is not { } id || configuration.FindNode(name.Owner) is not { } node)
                continue;
            if (configuration.FindResource(id) is not (>= 0 and var resource)) continue;
            Invariant.That(configuration.AllNodes.Contains(node));
            var threshold = configuration.Resources[resource].MigrationThreshold;
            var isBanned = FailureMemory.Read(configuration.Resources[resource], value, out _) is { } failures
                && (failures.Ban != ResourceBan.None || (threshold > 0 && failures.FailCount >= threshold));
            _bans[resource] = isBanned ? _bans[resource] + node : _bans[resource] - node;
        }

        if (_bans.SequenceEqual(Bans)) return false;
        Bans = [.. _bans];
        return true;
    }
}
