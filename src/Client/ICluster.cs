namespace Ocf.Client;

/// <summary>
/// The interface of <see cref="Cluster"/>, so that an application's tests can substitute a fake. The services and
/// handles that it returns are interfaces too.
/// </summary>
public interface ICluster
{
    /// <inheritdoc cref="Cluster.Liveness"/>
    IClusterLiveness Liveness { get; }

    /// <inheritdoc cref="Cluster.Orders"/>
    IOrders Orders { get; }

    /// <inheritdoc cref="Cluster.Preview"/>
    IClusterPreview Preview { get; }

    /// <inheritdoc cref="Cluster.State"/>
    IClusterState State { get; }

    /// <inheritdoc cref="Cluster.Configuration"/>
    IConfigurationClient Configuration { get; }

    /// <inheritdoc cref="Cluster.Locks"/>
    IClusterLocks Locks { get; }

    /// <inheritdoc cref="Cluster.Transactions"/>
    IClusterTransactions Transactions { get; }

    /// <inheritdoc cref="Cluster.Health"/>
    IClusterHealth Health { get; }

    /// <inheritdoc cref="Cluster.Fencing"/>
    IClusterFencing Fencing { get; }

    /// <inheritdoc cref="Cluster.Tickets"/>
    IClusterTickets Tickets { get; }

    /// <inheritdoc cref="Cluster.WatchNumberedMembershipAsync"/>
    IAsyncEnumerable<NumberedMembership> WatchNumberedMembershipAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.Topic"/>
    ITopic Topic(string name);

    /// <inheritdoc cref="Cluster.Queue"/>
    IClusterQueue Queue(string name);

    /// <inheritdoc cref="Cluster.LeadAsync(string, string, CancellationToken)"/>
    Task<IHold> LeadAsync(string election, string text = "", CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.LeadAsync(string, TimeSpan, string, CancellationToken)"/>
    Task<IHold> LeadAsync(string election, TimeSpan lease, string text = "", CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.JoinAsync(string, string, CancellationToken)"/>
    Task<IGroup> JoinAsync(string group, string text = "", CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.JoinAsync(string, GroupOptions, CancellationToken)"/>
    Task<IGroup> JoinAsync(string group, GroupOptions options, CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.ListenAsync"/>
    Task<IGroup> ListenAsync(string group, CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.JoinBarrierAsync"/>
    Task<IClusterBarrier> JoinBarrierAsync(
        string barrier, BarrierOptions options, CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.JoinVotingAsync(string, string, int, CancellationToken)"/>
    Task<IVotingGroup> JoinVotingAsync(
        string group, string text = "", int weight = 1, CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.JoinVotingAsync(string, GroupOptions, int, CancellationToken)"/>
    Task<IVotingGroup> JoinVotingAsync(
        string group, GroupOptions options, int weight = 1, CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.GetGroupServiceAsync"/>
    Task<GroupService> GetGroupServiceAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.ListGroupsAsync"/>
    Task<IReadOnlyDictionary<string, int>> ListGroupsAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.ListMembersAsync"/>
    Task<IReadOnlyList<GroupMember>> ListMembersAsync(string group, CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.GetStatusAsync(CancellationToken)"/>
    Task<ClusterStatus> GetStatusAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.GetStatusAsync(TimeSpan, string, CancellationToken)"/>
    Task<ClusterStatus> GetStatusAsync(TimeSpan timeout, string? explain, CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.GetSurvivalAsync"/>
    Task<IReadOnlyList<Resources.NodeSurvival>> GetSurvivalAsync(
        TimeSpan timeout, CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.GetMembershipAsync"/>
    Task<Membership> GetMembershipAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.WatchMembershipAsync"/>
    IAsyncEnumerable<Membership> WatchMembershipAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="Cluster.WhileQuorateAsync"/>
    Task WhileQuorateAsync(Func<CancellationToken, Task> work, CancellationToken cancellation = default);
}
