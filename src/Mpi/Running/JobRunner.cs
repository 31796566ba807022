using Ocf.Client;

namespace Ocf.Mpi;

/// <summary>
/// Coordinates an MPI job: admits its proxies to the group, starts the job, and stops it once its outcome is known.
/// </summary>
/// <remarks>
/// This class runs in <c>ocf mpi run</c>, which holds the job's "entry" in the replicated state. On each of the job's
/// nodes, a launcher service reads the entry and starts a "proxy", which runs the job's processes there.
/// <list type="number">
/// <item>Each proxy applies to join the job's process group, and is admitted if it proves that it read the
/// entry.</item>
/// <item>When all proxies have joined, the runner sends <c>Start</c>, and relays the job's input and output.</item>
/// <item>When the outcome is known, the runner sends <c>Stop</c>, and ends after the last output.</item>
/// </list>
/// </remarks>
internal sealed class JobRunner
{
    /// <summary>How long a failed job waits for its last output.</summary>
    private static readonly TimeSpan DrainTimeout = TimeSpan.FromSeconds(20);

    private readonly Group _group;
    private readonly MpiJob _job;
    private readonly JobChannel _channel;
    private readonly JobStreams _streams;
    private readonly JobOutcome _outcome;
    private readonly JobTasks _tasks = new();

    // The member id of each node's proxy.
    private readonly Dictionary<string, string> _proxyIdsByNode = [];

    // The member ids of the proxies that have joined, and are neither stopped nor lost.
    private readonly HashSet<string> _activeProxyIds = [];

    // The nodes whose proxy has not joined yet. The start timeout reads this on another thread.
    private volatile string[] _awaitedNodes;
    private bool _isStopping;

    public JobRunner(Group group, MpiJob job)
    {
        _group = group;
        _job = job;
        _channel = new JobChannel(group, job);
        _streams = new JobStreams(_channel);
        _outcome = new JobOutcome(job);
        _awaitedNodes = [.. job.Hosts.Select(host => host.Node)];
    }

    /// <summary>
    /// Runs the job and returns its exit code. <paramref name="startTimeout"/> is cancelled when the time to start is
    /// up, and <paramref name="entryRemoved"/> when the job's entry is gone.
    /// </summary>
    public async Task<int> RunAsync(
        Cluster cluster, CancellationToken startTimeout, CancellationToken entryRemoved, CancellationToken stop)
    {
        using (_tasks)
        using (startTimeout.Register(OnStartTimeout))
        {
            // Fails the job if the local node is frozen, or its partition has no quorum.
            _tasks.Start(cancellation => QuorumProbe.WatchAsync(cluster, cancellation));
            _tasks.Start(ProcessGroupEventsAsync);
            _tasks.Start(async cancellation =>
            {
                await _streams.WriteOutputAsync(cancellation);
                _tasks.Complete();
            });
            try
            {
                await _tasks.Completion.WaitAsync(entryRemoved).WaitAsync(stop);
            }
            catch (Exception fault) when (!stop.IsCancellationRequested
                && fault is NodeUnavailableException or OperationCanceledException)
            {
                _outcome.Fail(
                    ExitCode.NotConnected, "the local node has stopped or left, or an administrator removed the job");
            }
        }

        return _outcome.ExitCodeOrThrow();
    }

    private void OnStartTimeout()
    {
        var nodes = _awaitedNodes;
        if (nodes.Length == 0) return;
        _outcome.Fail(
            ExitCode.Timeout,
            $"it did not start in time on {string.Join(", ", nodes)}; see 'journalctl -u ocf-mpi' there");
        _tasks.Complete();
    }

    private async Task ProcessGroupEventsAsync(CancellationToken cancellation)
    {
        await foreach (var groupEvent in _group.ReadAsync(cancellation))
        {
            if (groupEvent is GroupApplication application) OnJoinRequest(application.Program);
            if (groupEvent is GroupMembers members) OnMembershipChange(members);
            if (groupEvent is GroupMessage { From: { } sender } encrypted && _channel.Decrypt(encrypted) is { } message)
                OnMessage(sender, message);
            if (_outcome.IsDecided && !_isStopping) _tasks.Start(StopAsync);
            if (_isStopping && _activeProxyIds.Count == 0) _streams.EndOutput();
        }
    }

    /// <summary>Answers a request to join the group: admits one proxy for each node, and refuses the rest.</summary>
    private void OnJoinRequest(GroupMember applicant)
    {
        // The "ticket" is a password for one node, derived from the secret in the job's entry. Others can copy it once
        // it has been shown, so only its first user becomes the node's proxy. That user may apply again in a new view.
        var hasValidTicket = applicant.Text == _job.ComputeTicket(applicant.Node);
        if (hasValidTicket) _proxyIdsByNode.TryAdd(applicant.Node, applicant.Id);
        var isAdmitted = IsProxy(applicant);
        _tasks.Start(cancellation => JobChannel.RetryAsync(
            () => isAdmitted ? _group.AdmitAsync(applicant) : _group.RefuseAsync(applicant), cancellation));
    }

    private void OnMembershipChange(GroupMembers members)
    {
        foreach (var (proxy, reason) in members.Gone)
        {
            if (!_activeProxyIds.Remove(proxy.Id)) continue;
            var lostComponent = reason == GoneBecause.NodeLost ? "node" : "the launcher on";
            _outcome.Fail(ExitCode.NotConnected, $"{lostComponent} {proxy.Node} was lost");
        }

        if (_outcome.IsDecided) return;
        foreach (var proxy in members.Joined.Where(IsProxy))
        {
            _activeProxyIds.Add(proxy.Id);
            _awaitedNodes = [.. _awaitedNodes.Where(node => node != proxy.Node)];
            if (_awaitedNodes is []) _tasks.Start(StartAsync);
        }
    }

    private void OnMessage(GroupMember sender, JobMessage message)
    {
        if (message.Kind == JobMessageKind.Stopped) _activeProxyIds.Remove(sender.Id);
        _streams.OnMessage(message);
        _outcome.OnMessage(message);
    }

    private bool IsProxy(GroupMember member) => _proxyIdsByNode.GetValueOrDefault(member.Node) == member.Id;

    private async Task StartAsync(CancellationToken cancellation)
    {
        await _channel.SendAsync(new(JobMessageKind.Start), cancellation);
        await _streams.SendInputAsync(cancellation);
    }

    private async Task StopAsync(CancellationToken cancellation)
    {
        _isStopping = true;
        await _channel.SendAsync(new(JobMessageKind.Stop), cancellation);
        // A successful job ends with its output. A failed one may never finish its output, so limit the wait.
        if (!_outcome.HasFailed) return;
        await Task.Delay(DrainTimeout, cancellation);
        _tasks.Complete();
    }
}
