using Ocf.Client;

namespace Ocf.Mpi;

/// <summary>
/// Coordinates an MPI job: admits its proxies to the group, starts the job, and stops it once its outcome is known.
/// </summary>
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
    private readonly Dictionary<string, string> _admitted = [];

    // The member ids of the proxies that have joined, and are neither stopped nor lost.
    private readonly HashSet<string> _active = [];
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
    /// Runs the job and returns its exit code. <paramref name="late"/> is cancelled when the time to start is up, and
    /// <paramref name="removed"/> when the job's entry is gone.
    /// </summary>
    public async Task<int> RunAsync(
        Cluster cluster, CancellationToken late, CancellationToken removed, CancellationToken stop)
    {
        using (_tasks)
        using (late.Register(OnLate))
        {
            _tasks.Start(ending => QuorumProbe.WatchAsync(cluster, ending));
            _tasks.Start(ReadAsync);
            _tasks.Start(async ending =>
            {
                await _streams.WriteOutputAsync(ending);
                _tasks.Complete();
            });
            try
            {
                await _tasks.Completion.WaitAsync(removed).WaitAsync(stop);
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

    private void OnLate()
    {
        var nodes = _awaitedNodes;
        if (nodes.Length == 0) return;
        _outcome.Fail(
            ExitCode.Timeout,
            $"it did not start in time on {string.Join(", ", nodes)}; see 'journalctl -u ocf-mpi' there");
        _tasks.Complete();
    }

    private async Task ReadAsync(CancellationToken ending)
    {
        await foreach (var groupEvent in _group.ReadAsync(ending))
        {
            if (groupEvent is GroupApplication application) OnApplication(application.Program);
            if (groupEvent is GroupMembers members) OnMembers(members);
            if (groupEvent is GroupMessage { From: { } from } sent && _channel.Decrypt(sent) is { } message)
                OnMessage(from, message);
            if (_outcome.IsKnown && !_isStopping) _tasks.Start(StopAsync);
            if (_isStopping && _active.Count == 0) _streams.EndOutput();
        }
    }

    /// <summary>Answers a request to join the group: admits one proxy for each node, and refuses the rest.</summary>
    private void OnApplication(GroupMember applicant)
    {
        // Bind the ticket to its first user, because others can copy it afterwards. That user may apply again after a
        // view change.
        if (applicant.Text == _job.TicketOf(applicant.Node)) _admitted.TryAdd(applicant.Node, applicant.Id);
        var admits = IsProxy(applicant);
        _tasks.Start(ending => JobChannel.RetryAsync(
            () => admits ? _group.AdmitAsync(applicant) : _group.RefuseAsync(applicant), ending));
    }

    private void OnMembers(GroupMembers members)
    {
        foreach (var (proxy, because) in members.Gone)
        {
            if (!_active.Remove(proxy.Id)) continue;
            var what = because == GoneBecause.NodeLost ? "node" : "the launcher on";
            _outcome.Fail(ExitCode.NotConnected, $"{what} {proxy.Node} was lost");
        }

        if (_outcome.IsKnown) return;
        foreach (var proxy in members.Joined.Where(IsProxy))
        {
            _active.Add(proxy.Id);
            _awaitedNodes = [.. _awaitedNodes.Where(node => node != proxy.Node)];
            if (_awaitedNodes is []) _tasks.Start(StartAsync);
        }
    }

    private void OnMessage(GroupMember from, JobMessage message)
    {
        if (message.Kind == JobMessageKind.Stopped) _active.Remove(from.Id);
        _streams.OnMessage(message);
        _outcome.OnMessage(message);
    }

    private bool IsProxy(GroupMember member) => _admitted.GetValueOrDefault(member.Node) == member.Id;

    private async Task StartAsync(CancellationToken ending)
    {
        await _channel.SendAsync(new(JobMessageKind.Start), ending);
        await _streams.SendInputAsync(ending);
    }

    private async Task StopAsync(CancellationToken ending)
    {
        _isStopping = true;
        await _channel.SendAsync(new(JobMessageKind.Stop), ending);
        if (!_outcome.HasFailed) return;
        await Task.Delay(DrainTimeout, ending);
        _tasks.Complete();
    }
}
