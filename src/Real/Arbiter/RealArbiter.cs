using Ocf.Arbitration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Runs <c>ArbiterHost</c>, the same arbiter logic that the simulator runs, on a real disk, and tracks the connections
/// that are admitted to it. One lock takes the place of the host's single thread.
/// </summary>
internal sealed class RealArbiter : IArbiterPorts, IDisposable
{
    /// <summary>
    /// The limit for one node from one address. It is two because a cluster file may name one arbiter in two ways. A
    /// further connection closes the oldest.
    /// </summary>
    public const int MaxConnectionsPerAddress = 2;

    /// <summary>
    /// The limit for one node from all addresses. A clone of a machine, or of the whole cluster, connects as the same
    /// node from another address, and must not displace the original. The arbiter tells apart up to
    /// <c>MaxHistories</c> clusters that use the same name, so the limit leaves room for each of them.
    /// </summary>
    public const int MaxConnectionsPerNode = MaxConnectionsPerAddress * VoteService.MaxHistories;

    private readonly Lock _lock = new();

    /// <summary>The open connections, the oldest first.</summary>
    private readonly List<Peer> _peers = [];
    private readonly TaskCompletionSource _failed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly RealClock _clock;

    /// <summary>The clusters that an operator has allowed to use this arbiter, with their keys' fingerprints.</summary>
    private readonly Admissions _admissions;
    private readonly FileDisk _disk;
    private readonly ArbiterHost _host;

    /// <summary>Completes when all writes of the host are on disk; null while nobody waits for that.</summary>
    private TaskCompletionSource? _durabilityWaiter;

    public RealArbiter(string directory, TimeProvider time, NodeLog log)
    {
        _clock = new RealClock(time);
        _admissions = new Admissions(Path.Combine(directory, "clusters"));
        _disk = new FileDisk(Path.Combine(directory, "votes"), Composition.Codec, OnDurable);
        _disk.Failed += reason => Fail(new StoreFault($"the store failed: {reason}"));
        _host = new ArbiterHost(this, _disk, _disk.Recovered) { OnWrite = record => LogDecision(record, log) };
    }

    /// <summary>A task that faults when a disk failure or a bug has stopped the arbiter from answering.</summary>
    public Task Failed => _failed.Task;

    Instant IArbiterPorts.Now => _clock.Now;

    ulong IArbiterPorts.NewIdentity() => (ulong)Random.Shared.NextInt64(1, long.MaxValue);

    // The host treats a call as opaque. Here it is the completion source that AnswerAsync has passed in.
    void IArbiterPorts.Answer(object call, Message? answer, string error) =>
        ((TaskCompletionSource<byte[]>)call).SetResult(ArbiterFrames.Encode(answer, error));

    /// <summary>Registers an authenticated connection, and closes an older one if the node has too many.</summary>
    /// <param name="authenticatedKey">The fingerprint of the key with which the node has authenticated.</param>
    /// <returns>Null if that key is not admitted for the cluster that the node names.</returns>
    public Peer? Attach(ArbiterConnection connection, ArbiterHello hello, string authenticatedKey, string address)
    {
        Peer? peer = null;
        RunStep(() =>
        {
            if (!_admissions.Authorise(hello, authenticatedKey)) return;
            CloseUnadmitted(hello.Cluster);
            var caller = new ArbiterCaller(hello.Cluster, hello.Node);
            peer = new Peer(connection, caller, authenticatedKey, address);
            _peers.Add(peer);
            var nodePeers = _peers.FindAll(each => each.Caller == caller);
            var sameAddressPeers = nodePeers.FindAll(each => each.Address == address);
            if (sameAddressPeers.Count > MaxConnectionsPerAddress)
                Close(sameAddressPeers[0], "the node has connected again");
            else if (nodePeers.Count > MaxConnectionsPerNode)
                Close(nodePeers[0], "too many machines connect as this node");
        });
        return peer;
    }

    public void Detach(Peer peer) => RunStep(() => Close(peer, "the connection was closed"));

    /// <summary>
    /// Handles one request. Completes only when the answer has been queued, so each connection has at most one request
    /// in the host.
    /// </summary>
    public async Task AnswerAsync(Peer peer, byte[] frame)
    {
        var answer = new TaskCompletionSource<byte[]>(TaskCreationOptions.RunContinuationsAsynchronously);
        var (request, fault) = ArbiterFrames.Decode(frame);
        RunStep(() =>
        {
            // The key may have lost its admission since the frame was read.
            if (peer.Connection.Closed.IsCancellationRequested) return;
            if (request is null) answer.SetResult(ArbiterFrames.Encode(message: null, fault));
            else _host.OnRequest(peer.Caller, request, answer);
        });
        peer.Connection.Send(await answer.Task.WaitAsync(peer.Connection.Closed).ConfigureAwait(false));
    }

    /// <summary>Admits a cluster with the key of that fingerprint.</summary>
    /// <param name="replacesKeys">Whether to replace the keys with which the cluster is already admitted.</param>
    /// <returns>The reason for a refusal; null on success.</returns>
    public string? Admit(string cluster, string fingerprint, bool replacesKeys)
    {
        string? refusal = null;
        RunStep(() =>
        {
            var keys = _admissions.GetKeys(cluster);
            if (keys.Contains(fingerprint) && !replacesKeys) return;
            if (keys is not [] && !replacesKeys)
                refusal = $"a cluster {cluster} is admitted with another key; if this is the same cluster, add --force";
            else if (keys is [] && _admissions.Clusters.Count >= VoteService.MaxClusters)
                refusal = $"an arbiter serves at most {VoteService.MaxClusters} clusters; remove one first";
            else _admissions.SetKeys(cluster, fingerprint);
            CloseUnadmitted(cluster);
        });
        return refusal;
    }

    /// <summary>Removes a cluster's admission and stored state, and waits until that is on disk.</summary>
    /// <returns>The reason for a refusal; null on success.</returns>
    public async Task<string?> RemoveAsync(string cluster, bool isForced)
    {
        string? refusal = null;
        var durable = Task.CompletedTask;
        RunStep(() =>
        {
            if (_admissions.GetKeys(cluster) is [] && _host.Clusters.All(served => served.Name != cluster))
                refusal = $"no cluster {cluster} is admitted; 'ocf arbiter status' lists those that are";
            else if (!isForced && _peers.Exists(peer => peer.Caller.Cluster == cluster))
                refusal = $"nodes of {cluster} are connected; remove the arbiter from that cluster and wait a minute, "
                    + "or add --force";
            if (refusal is not null) return;

            // Setting no keys removes the admission.
            _admissions.SetKeys(cluster);
            CloseUnadmitted(cluster);
            _host.ForgetCluster(cluster);
            if (_host.IsDurable) return;
            _durabilityWaiter ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
            durable = _durabilityWaiter.Task;
        });
        await Task.WhenAny(durable, Failed).ConfigureAwait(false);
        return refusal;
    }

    /// <summary>Returns the status of each admitted cluster: its keys, nodes, vote, tickets and warnings.</summary>
    public AdmittedCluster[] ListClusters()
    {
        lock (_lock)
        {
            var served = _host.Clusters.ToDictionary(cluster => cluster.Name);
            var nodes = _peers.OrderBy(peer => peer.Caller.Node.Index)
                .ToLookup(peer => peer.Caller.Cluster, peer => new ConnectedNode(peer.Caller.Node.Index, peer.Address));
            return
            [
                .. from name in _admissions.Clusters
                   let vote = served.TryGetValue(name, out var cluster)
                       ? GrantedVote.FromGrant(cluster.GrantedView, cluster.GrantedTo)
                       : null
                   select new AdmittedCluster(
                       name, _admissions.GetKeys(name), [.. nodes[name].Distinct()], vote,
                       [.. _host.GetTickets(name).Select(ReservedTicket.FromRecord)],
                       [.. ListWarnings(name, served.GetValueOrDefault(name))]),
            ];
        }
    }

    public void Dispose()
    {
        lock (_lock) _failed.TrySetCanceled();
        _disk.Dispose();
    }

    /// <summary>Logs the ticket reservation or the granted vote that a record of the host stores.</summary>
    private static void LogDecision(Record record, NodeLog log)
    {
        if (record is TicketRecord ticket) log.Notice("ticket", $"{ReservedTicket.FromRecord(ticket)}");
        if (record is not ArbiterVotesRecord votes) return;
        var grant = votes.Ledger.Newest;
        if (GrantedVote.FromGrant(grant.View, grant.Members) is { } vote)
            log.Notice("quorum", $"{votes.Cluster}: the vote goes to {vote}");
    }

    /// <summary>Returns the warnings about clones and restored backups that use a cluster's name.</summary>
    /// <param name="name">The name of the cluster.</param>
    /// <param name="served">The host's state for that name; null if it has none.</param>
    private IEnumerable<string> ListWarnings(string name, ServedCluster? served)
    {
        if (served is { Others: > 0 })
            yield return $"{served.Others + 1} clusters or generations use this name, as after a restore; "
                + "their votes are kept apart";
        foreach (var node in served?.Copies ?? NodeSet.Empty)
            yield return $"two machines run as node {node.Index}; the one that started later gets no vote, so stop it";
        foreach (var ticket in _host.GetContestedTickets(name))
            yield return $"a clone or a restored backup of this site asks for {ticket}, and is refused for now";
    }

    private void Fail(Exception fault) => _failed.TrySetException(fault);

    /// <summary>Called by the disk when the writes up to this sequence number are durable.</summary>
    private void OnDurable(long sequence) => RunStep(() =>
    {
        _host.OnDurable(sequence);
        if (!_host.IsDurable) return;
        _durabilityWaiter?.SetResult();
        _durabilityWaiter = null;
    });

    /// <summary>
    /// Runs an action on the host under the lock, and then submits its disk writes. Any exception fails the arbiter.
    /// </summary>
    private void RunStep(Action step)
    {
        lock (_lock)
        {
            if (Failed.IsCompleted) return;
            try
            {
                step();
                _disk.Submit();
            }
            catch (Exception fault)
            {
                // Memory and disk may differ now, and only a restart makes them agree.
                Fail(fault);
            }
        }
    }

    private void CloseUnadmitted(string cluster)
    {
        var keys = _admissions.GetKeys(cluster);
        foreach (var peer in _peers.FindAll(peer => peer.Caller.Cluster == cluster && !keys.Contains(peer.Fingerprint)))
            Close(peer, "its key is no longer admitted");
    }

    /// <summary>Closes a connection, and notifies the host if it was the node's last one.</summary>
    private void Close(Peer peer, string reason)
    {
        peer.Connection.Close(reason);
        if (_peers.Remove(peer) && !_peers.Exists(each => each.Caller == peer.Caller))
            _host.OnDisconnected(peer.Caller);
    }

    /// <summary>An authenticated connection.</summary>
    internal sealed record Peer(ArbiterConnection Connection, ArbiterCaller Caller, string Fingerprint, string Address);
}
