using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Assigns the cluster its <see cref="ClusterIdentity"/> through the log. A store adopts an identity only once it is
/// committed. Otherwise a partition during the first start could leave nodes with two identities, which never work
/// together.
/// </summary>
/// <remarks>
/// The leader of a view proposes an identity in its first log entry (<see cref="CreateProposal"/>). Each node stores
/// the identity when that entry is committed (<see cref="AdoptCommitted"/>).
/// </remarks>
internal sealed class ClusterIdentityAssigner
{
    // A random number from the host, which becomes the identity's ID.
    private ulong _entropy;

    // The date in seconds and the monotonic time at which this node started. The current date is derived from them.
    private (long Date, Instant At) _start;

    /// <summary>The cluster's identity; null until it is stored.</summary>
    public ClusterIdentity? Identity { get; private set; }

    public void Restore(Instant now, Started started)
    {
        Identity = started.Cluster;
        _entropy = started.Entropy;
        _start = (started.Date, now);
    }

    /// <summary>
    /// Returns the identity that this node proposes in its first entry as the leader of a view; null if none is needed.
    /// </summary>
    /// <param name="isLogEmpty">
    /// Whether the replicated log is empty. A cluster is new only if the log is empty and all members are newcomers
    /// (nodes whose store was empty or rolled back). After a restore from a backup all members are newcomers too, but
    /// the log is not empty.
    /// </param>
    public ClusterIdentity? CreateProposal(Instant now, View view, bool isLogEmpty)
    {
        if (Identity is not null || view.Level < FeatureLevel.Identity) return null;
        // The ID is the random number, but never zero.
        var id = Math.Max(_entropy, 1);
        var secondsSinceStart = (now - _start.At).Ticks / TimeSpan.TicksPerSecond;
        var date = _start.Date + secondsSinceStart;
        var isNewCluster = isLogEmpty && view.Newcomers == view.Nodes;
        return new ClusterIdentity(id, date, isNewCluster, view.Id.Epoch);
    }

    /// <summary>Persists and announces the committed identity, if there is one and it is new to this node.</summary>
    public void AdoptCommitted(ClusterIdentity? committed, Effects effects)
    {
        if (committed is null || committed.Id == Identity?.Id) return;
        Identity = committed;
        effects.Write(new IdentityRecord(committed));
        effects.Raise(new ClusterIdentified(committed));
    }
}
