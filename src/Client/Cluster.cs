using System.Runtime.CompilerServices;
using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// The entry point of the client library: the cluster as the node on this machine knows it (paper 3.3.2). Each watch
/// has its own connection, and reconnects when the node comes back. Locks, elections and groups share connections if
/// they use the same object.
/// </summary>
public sealed class Cluster : ICluster, INodeLink
{
    /// <summary>Creates a client with the default options. It connects on the first call.</summary>
    /// <param name="socket">
    /// The socket of the node; null for that of <c>OCF_SOCKET</c>, or else of the only node on this machine.
    /// </param>
    public Cluster(string? socket = null) => Options = new ClusterOptions { Socket = socket };

    /// <summary>Creates a client with the given options. It connects on the first call.</summary>
    [OverloadResolutionPriority(-1)] // Makes 'new Cluster(null)' choose the constructor above.
    public Cluster(ClusterOptions options) => Options = options ?? throw new ArgumentNullException(nameof(options));

    /// <summary>The socket and timeouts of this client.</summary>
    public ClusterOptions Options { get; }

    /// <summary>How the node on this machine judges the other nodes, and why.</summary>
    public ClusterLiveness Liveness => field ??= new ClusterLiveness(this);

    /// <summary>Operator commands, such as standby and move.</summary>
    public Orders Orders => field ??= new Orders(this);

    /// <summary>What the cluster would do after a command or a change.</summary>
    public ClusterPreview Preview => field ??= new ClusterPreview(this);

    /// <summary>The replicated state.</summary>
    public ClusterState State => field ??= new ClusterState(this, HoldConnections);

    /// <summary>The cluster file, and changes of it.</summary>
    public ConfigurationClient Configuration => field ??= new ConfigurationClient(this);

    /// <summary>Locks, each with one holder that writes or several that read.</summary>
    public ClusterLocks Locks => field ??= new ClusterLocks(this, HoldConnections);

    /// <summary>Transactions over several databases or other stores.</summary>
    public ClusterTransactions Transactions => field ??= new ClusterTransactions(State);

    /// <summary>Reports and failures of the resources on this node.</summary>
    public ClusterHealth Health => field ??= new ClusterHealth(this);

    /// <summary>Fences nodes, and tests the devices that do it.</summary>
    public ClusterFencing Fencing => field ??= new ClusterFencing(this);

    /// <summary>The tickets that arbiters lease to one of several sites.</summary>
    public ClusterTickets Tickets => field ??= new ClusterTickets(this);

    /// <inheritdoc cref="INodeLink.Time"/>
    internal TimeProvider Time { get; init; } = LeaseClock.ForThisMachine;

    /// <summary>Decodes the node's answers. Null means the codec that knows the messages of all components.</summary>
    internal Ocf.Hosting.Codec? Codec { get; init; }

    /// <summary>Opens each connection.</summary>
    internal Dialer Dial { get; init; } = SocketTransport.ConnectAsync;

    /// <summary>Opens the connections to the node on this machine, with the timeouts of the options.</summary>
    internal NodeConnector Node =>
        field ?? LazyInitializer.EnsureInitialized(ref field, () => new(Options, Codec, Dial));

    /// <summary>The connections that locks and elections share.</summary>
    internal HoldConnectionPool HoldConnections => LazyInitializer.EnsureInitialized(ref field, () => new(this));

    /// <summary>Makes the requests of all elections that have a lease.</summary>
    private LeaseStateClient Leases => LazyInitializer.EnsureInitialized(ref field, () => new(this, State));

    /// <summary>The connections that process groups share.</summary>
    private GroupConnectionPool GroupConnections =>
        LazyInitializer.EnsureInitialized(ref field, () => new GroupConnectionPool(this));

    /// <inheritdoc cref="NumberedMembership.WatchAsync"/>
    public IAsyncEnumerable<NumberedMembership> WatchNumberedMembershipAsync(CancellationToken cancellation = default)
        => NumberedMembership.WatchAsync(State, cancellation);

    /// <inheritdoc cref="NodeLeave.WatchAsync"/>
    public IAsyncEnumerable<NodeLeave> WatchLeaveAsync(
        string program, bool allMembers = false, CancellationToken cancellation = default) =>
        NodeLeave.WatchAsync(this, program, allMembers, cancellation);

    /// <summary>
    /// Returns a topic, a named stream of events that clients publish and read. Only administrators may create a new
    /// topic.
    /// </summary>
    public Topic Topic(string name) => new(State, name);

    /// <summary>
    /// Returns a queue, which delivers each message to one of several clients. It does not have to be created first.
    /// </summary>
    public ClusterQueue Queue(string name) => new(State, name);

    /// <summary>
    /// Takes part in an election, and waits until this client is the leader. At most one client in the cluster leads at
    /// a time. If its node is lost, the next one leads only when that node is known to be off.
    /// </summary>
    /// <param name="election">The election's name. Clients that use the same name elect one leader.</param>
    /// <param name="text">What others can read about the leader under <c>elections/NAME</c>.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public Task<Hold> LeadAsync(string election, string text = "", CancellationToken cancellation = default) =>
        Hold.AcquireAsync(
            HoldConnections, new HoldEntry($"elections/{election}", text, IsExclusive: true), cancellation);

    /// <summary>
    /// Takes part in an election, and leads for as long as this client renews a lease, which it does in the background.
    /// If the client hangs or its node is lost, the next one leads when the lease has expired, without fencing.
    /// <see cref="Hold.Lost"/> is cancelled before that.
    /// </summary>
    /// <param name="election">The election's name. Clients that use the same name elect one leader.</param>
    /// <param name="lease">From 100 milliseconds to an hour.</param>
    /// <param name="text">What others can read about the leader, before a last line that names the lease.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public Task<Hold> LeadAsync(
        string election, TimeSpan lease, string text = "", CancellationToken cancellation = default) =>
        new LeasedElection(HoldConnections, Leases, election, lease).AcquireAsync(text, cancellation);

    /// <summary>
    /// Joins a process group, through which clients on all nodes find each other and exchange messages. The client is a
    /// member from its first event until it leaves or dies.
    /// </summary>
    /// <param name="group">
    /// The group's name. The group exists from its first member's join until its last member leaves.
    /// </param>
    /// <param name="text">What the other members can read about this one, such as where it can be reached.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public Task<Group> JoinAsync(string group, string text = "", CancellationToken cancellation = default) =>
        JoinAsync(group, new GroupOptions { Text = text }, cancellation);

    /// <summary>Joins a group whose name is 1 to 128 bytes of any kind (<see cref="GroupName.Of"/>).</summary>
    public Task<Group> JoinAsync(
        ReadOnlySpan<byte> group, GroupOptions? options = null, CancellationToken cancellation = default) =>
        JoinAsync(GroupName.Of(group), options ?? new GroupOptions(), cancellation);

    /// <summary>Joins a group that has rules, or whose members share a state.</summary>
    public Task<Group> JoinAsync(string group, GroupOptions options, CancellationToken cancellation = default) =>
        Group.OpenAsync(this, GroupConnections, group, options, cancellation);

    /// <summary>Receives a group's events without joining it. The members do not see the listener.</summary>
    public Task<Group> ListenAsync(string group, CancellationToken cancellation = default) =>
        Group.OpenAsync(this, GroupConnections, group, options: null, cancellation);

    /// <summary>Joins a barrier (paper 4.3.5). The first party to join creates it.</summary>
    /// <param name="barrier">Its name, at most 128 bytes.</param>
    /// <param name="options">Which parties the barrier waits for, and for how long.</param>
    /// <param name="cancellation">Ends the wait. Without quorum the call waits until there is one.</param>
    /// <exception cref="RequestRefusedException">The options are wrong, or not those of the barrier.</exception>
    public Task<ClusterBarrier> JoinBarrierAsync(
        string barrier, BarrierOptions options, CancellationToken cancellation = default) =>
        ClusterBarrier.JoinAsync(this, barrier, options, cancellation);

    /// <summary>Joins a voting group (paper 4.3.4), whose clients decide on proposals together.</summary>
    /// <param name="group">Its name, at most 128 bytes.</param>
    /// <param name="text">What the other members can read about this client, at most 256 bytes.</param>
    /// <param name="weight">
    /// The weight of this client's vote. With zero it only proposes, and receives the results.
    /// </param>
    /// <param name="cancellation">Ends the wait. Without quorum the call waits until there is one.</param>
    /// <exception cref="RequestRefusedException">A value is wrong, or the group is full or refuses it.</exception>
    public Task<VotingGroup> JoinVotingAsync(
        string group, string text = "", int weight = 1, CancellationToken cancellation = default) =>
        VotingGroup.JoinAsync(this, new JoinVoting(group, text, weight), cancellation);

    /// <summary>Joins a voting group that has rules. Only the text, quorum and admission options apply.</summary>
    public Task<VotingGroup> JoinVotingAsync(
        string group, GroupOptions options, int weight = 1, CancellationToken cancellation = default)
    {
        var voters = string.Join(',', options.Voters);
        var quorumSets = options.EncodeQuorumSets();
        var quorum = (GroupQuorumRule)options.Quorum;
        var join = new JoinVoting(group, options.Text, weight, quorum, voters, quorumSets, options.Admission);
        return VotingGroup.JoinAsync(this, join, cancellation);
    }

    /// <summary>Returns the limits of group messages, and whether the node currently accepts more.</summary>
    /// <exception cref="NodeUnavailableException">No node answers on this machine.</exception>
    public Task<GroupService> GetGroupServiceAsync(CancellationToken cancellation = default) =>
        GroupService.GetAsync(this, cancellation);

    /// <summary>Lists the existing groups by name, with their numbers of members.</summary>
    public Task<IReadOnlyDictionary<string, int>> ListGroupsAsync(CancellationToken cancellation = default) =>
        GroupListing.ListGroupsAsync(this, cancellation);

    /// <summary>
    /// Lists the current members of a group, or none if it does not exist. The members do not notice this call.
    /// </summary>
    /// <exception cref="NodeUnavailableException">No node answers on this machine.</exception>
    public Task<IReadOnlyList<GroupMember>> ListMembersAsync(string group, CancellationToken cancellation = default) =>
        GroupListing.ListMembersAsync(this, group, cancellation);

    /// <summary>
    /// Returns which resources run where. A member that does not answer delays this by at most one token timeout.
    /// </summary>
    /// <exception cref="NodeUnavailableException">No node answers on this machine.</exception>
    public Task<ClusterStatus> GetStatusAsync(CancellationToken cancellation = default) =>
        GetStatusAsync(TimeSpan.Zero, explain: null, cancellation);

    /// <summary>Returns the status, with the options that <c>ocf status</c> and <c>ocf why</c> use.</summary>
    /// <param name="timeout">
    /// How long the node waits for other members, at most a minute. Zero means one token timeout.
    /// </param>
    /// <param name="explain">
    /// A resource or group whose placement is to be explained in <see cref="Resources.StatusDetails.Places"/>, or null.
    /// </param>
    /// <param name="cancellation">Ends the wait.</param>
    public Task<ClusterStatus> GetStatusAsync(
        TimeSpan timeout, string? explain, CancellationToken cancellation = default) =>
        ClusterStatus.GetAsync(this, new(IsDetailed: true, timeout, explain ?? ""), cancellation);

    /// <summary>For each node of the view: which services would stay down if it failed now, and why.</summary>
    /// <param name="timeout">See <see cref="Resources.GetSurvival"/>. The computation goes on after it.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="RequestRefusedException">The node runs an earlier release.</exception>
    /// <exception cref="NodeUnavailableException">No node answers on this machine.</exception>
    public async Task<IReadOnlyList<Resources.NodeSurvival>> GetSurvivalAsync(
        TimeSpan timeout, CancellationToken cancellation = default)
    {
        var request = new Resources.GetSurvival(timeout);
        var (parts, _) = await this.CallAsync<Resources.SurvivalTold>(request, cancellation).ConfigureAwait(false);
        return parts.Select(part => part.Survival).ToList();
    }

    /// <summary>Returns the current membership.</summary>
    /// <exception cref="NodeUnavailableException">No node answers on this machine.</exception>
    public Task<Membership> GetMembershipAsync(CancellationToken cancellation = default) =>
        MembershipCalls.GetAsync(this, cancellation);

    /// <summary>
    /// Yields the current membership, and then each change, until the caller stops. While no node answers, the value is
    /// <see cref="Membership.Unknown"/>, which has no quorum. Work that needs the cluster must stop then.
    /// </summary>
    public IAsyncEnumerable<Membership> WatchMembershipAsync(CancellationToken cancellation = default) =>
        MembershipCalls.WatchAsync(this, cancellation);

    /// <summary>
    /// Runs some work while this node's partition has quorum, and restarts it each time that quorum returns. Completes
    /// when the work does.
    /// </summary>
    /// <remarks>
    /// An isolated node notices that only after about a second (<c>token</c>). Another node may have started its work
    /// by then, so storage that both can write to should check <see cref="Membership.View"/>.
    /// </remarks>
    /// <param name="work">Is given a token that is cancelled when quorum is lost.</param>
    /// <param name="cancellation">Ends the work and the wait.</param>
    public async Task WhileQuorateAsync(Func<CancellationToken, Task> work, CancellationToken cancellation = default)
    {
        await MembershipCalls.EnsureNodeAnswersAsync(this, cancellation).ConfigureAwait(false);
        while (true)
        {
            await WaitForQuorumStateAsync(isQuorate: true, cancellation).ConfigureAwait(false);
            using var workCancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            var quorumLost = WaitForQuorumStateAsync(isQuorate: false, workCancellation.Token);
            var workTask = work(workCancellation.Token);
            await Task.WhenAny(workTask, quorumLost).ConfigureAwait(false);
            // Work that ends only after the cancellation below was interrupted, and runs again when quorum returns.
            var hasFinishedByItself = workTask.IsCompleted;
            await workCancellation.CancelAsync().ConfigureAwait(false);
            try
            {
                await workTask.ConfigureAwait(false);
                if (hasFinishedByItself) return;
            }
            catch (OperationCanceledException) when (!hasFinishedByItself && !cancellation.IsCancellationRequested)
            {
                // Quorum was lost, and the work has ended as it should.
            }
        }
    }

    NodeConnector INodeLink.Node => Node;

    TimeProvider INodeLink.Time => Time;

    IClusterLiveness ICluster.Liveness => Liveness;

    IOrders ICluster.Orders => Orders;

    IClusterPreview ICluster.Preview => Preview;

    IClusterState ICluster.State => State;

    IConfigurationClient ICluster.Configuration => Configuration;

    IClusterLocks ICluster.Locks => Locks;

    IClusterTransactions ICluster.Transactions => Transactions;

    IClusterHealth ICluster.Health => Health;

    IClusterFencing ICluster.Fencing => Fencing;

    IClusterTickets ICluster.Tickets => Tickets;

    ITopic ICluster.Topic(string name) => Topic(name);

    IClusterQueue ICluster.Queue(string name) => Queue(name);

    async Task<IHold> ICluster.LeadAsync(string election, string text, CancellationToken cancellation) =>
        await LeadAsync(election, text, cancellation).ConfigureAwait(false);

    async Task<IHold> ICluster.LeadAsync(
        string election, TimeSpan lease, string text, CancellationToken cancellation) =>
        await LeadAsync(election, lease, text, cancellation).ConfigureAwait(false);

    async Task<IGroup> ICluster.JoinAsync(string group, string text, CancellationToken cancellation) =>
        await JoinAsync(group, text, cancellation).ConfigureAwait(false);

    async Task<IGroup> ICluster.JoinAsync(string group, GroupOptions options, CancellationToken cancellation) =>
        await JoinAsync(group, options, cancellation).ConfigureAwait(false);

    async Task<IGroup> ICluster.ListenAsync(string group, CancellationToken cancellation) =>
        await ListenAsync(group, cancellation).ConfigureAwait(false);

    async Task<IClusterBarrier> ICluster.JoinBarrierAsync(
        string barrier, BarrierOptions options, CancellationToken cancellation) =>
        await JoinBarrierAsync(barrier, options, cancellation).ConfigureAwait(false);

    async Task<IVotingGroup> ICluster.JoinVotingAsync(
        string group, string text, int weight, CancellationToken cancellation) =>
        await JoinVotingAsync(group, text, weight, cancellation).ConfigureAwait(false);

    async Task<IVotingGroup> ICluster.JoinVotingAsync(
        string group, GroupOptions options, int weight, CancellationToken cancellation) =>
        await JoinVotingAsync(group, options, weight, cancellation).ConfigureAwait(false);

    private async Task WaitForQuorumStateAsync(bool isQuorate, CancellationToken cancellation)
    {
        await foreach (var membership in WatchMembershipAsync(cancellation).ConfigureAwait(false))
            if (membership.IsQuorate == isQuorate)
                return;
    }
}
