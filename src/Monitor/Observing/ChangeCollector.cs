using Ocf.Client;
using Ocf.Hosting;
using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>
/// Subscribes to the local node's changes, and copies them to the feed, which is the monitor's own list of changes.
/// The optional journal keeps the feed on disk. This class also detects a node that does not answer, because a healthy
/// subscription sends heartbeats.
/// </summary>
internal sealed class ChangeCollector
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// How long to wait for the first answer before reporting the node unresponsive. At boot the monitor starts before
    /// its node, which should not raise an alert.
    /// </summary>
    private static readonly TimeSpan StartGrace = TimeSpan.FromMinutes(1);

    private readonly Cluster _cluster;
    private readonly ChangeFeed _feed;
    private readonly FeedJournal? _journal;
    private readonly TimeSpan _timeout;
    private readonly TextWriter _log;

    // Tracks how far the node's history has been read. It also creates the monitor's own entries for the feed: for a
    // gap in the history, and for a node that stops or resumes answering.
    private readonly HistoryPosition _position;
    private readonly SemaphoreSlim _addLock = new(1);
    private bool _hasEnded;
    private volatile string _problem = "";
    private bool _doesNodeRunEarlierRelease;

    // The timestamp since which the monitor has waited for the node's first answer; null once that has come.
    private long? _awaitingFirstAnswerSince;

    public ChangeCollector(Cluster cluster, ChangeFeed feed, FeedJournal? journal, TimeSpan timeout, TextWriter log)
    {
        _cluster = cluster;
        _feed = feed;
        _journal = journal;
        _timeout = timeout;
        _log = log;
        _position = new HistoryPosition(cluster.Time);
        _awaitingFirstAnswerSince = cluster.Time.GetTimestamp();
        foreach (var entry in journal?.Entries ?? [])
        {
            feed.Add(entry);
            _position.Advance(entry.Change);
        }
    }

    /// <summary>Why the node does not answer. Empty if it answers, or has not been asked yet.</summary>
    public string Problem => _problem;

    public string TimeoutProblem => $"the node has been silent for {_timeout.TotalSeconds:0.#} s";

    public async Task RunAsync(CancellationToken stop)
    {
        try
        {
            await CollectAsync(stop);
        }
        finally
        {
            await _addLock.WaitAsync(CancellationToken.None);
            _hasEnded = true;
            _addLock.Release();
            _journal?.Dispose();
        }
    }

    /// <summary>
    /// Appends changes to the journal and the feed. Calls are serialized, so that both have the same order.
    /// </summary>
    public async Task AddAsync(IReadOnlyList<Change> changes)
    {
        if (changes.Count == 0) return;
        await _addLock.WaitAsync();
        try
        {
            if (_hasEnded) return;
            FeedEntry[] entries = [.. changes.Select((change, i) => new FeedEntry(_feed.LastSequence + i + 1, change))];
            if (_journal is not null) await _journal.AppendAsync(entries);
            foreach (var entry in entries) _feed.Add(entry);
            // A change without a node sequence number was created by the monitor itself, so it is logged here.
            foreach (var monitorChange in changes.Where(change => change.NodeSequence == 0))
                await _log.WriteLineAsync(monitorChange.Text);
        }
        finally
        {
            _addLock.Release();
        }
    }

    private async Task CollectAsync(CancellationToken stop)
    {
        if (_journal is { IsDamaged: true })
            await AddAsync([_position.CreateGap("has a damaged event file, so changes may be missing or repeated")]);
        while (true)
        {
            try
            {
                var shouldResubscribeAtOnce = await ReadSubscriptionAsync(stop);
                if (shouldResubscribeAtOnce) continue;
            }
            catch (Exception fault) when (fault is IOException or RequestRefusedException)
            {
                await OnUnresponsiveAsync(fault.Message);
            }

            await Task.Delay(RetryPause, _cluster.Time, stop);
        }
    }

    /// <summary>
    /// Subscribes once, and reads batches until the subscription ends or goes silent. Neither proves a fault, because
    /// this process may have been frozen itself. The node counts as unresponsive only if a new subscription gets no
    /// answer.
    /// </summary>
    /// <returns>True if the next subscription should start without a pause.</returns>
    private async Task<bool> ReadSubscriptionAsync(CancellationToken stop)
    {
        using var connection = await AwaitNodeAsync(_cluster.ConnectAsync(stop));
        await connection.SendAsync(_position.NextRequest, stop);
        var response = await AwaitNodeAsync(connection.ReadAnyAsync(stop))
            ?? throw new NodeUnavailableException("the node ended before it answered");
        var wasEarlierRelease = _doesNodeRunEarlierRelease;
        // A node of an earlier release does not know the request, and answers that it is invalid.
        _doesNodeRunEarlierRelease = response.Status == ClientStatus.Invalid;
        if (_doesNodeRunEarlierRelease)
        {
            _problem = "";
            _awaitingFirstAnswerSince = null;
            await AddAsync(_position.OnAnswered());
            if (!wasEarlierRelease)
                await AddAsync([_position.CreateGap("runs an earlier release, and reports no changes")]);
            return false;
        }

        var batches = 0;
        while (Connection.EnsureAccepted(response) is { Answer: ChangeBatch batch, IsLast: var isLast })
        {
            _problem = "";
            _awaitingFirstAnswerSince = null;
            await AddAsync(_position.OnBatch(batch));
            if (isLast) return false;
            using var silence = new CancellationTokenSource(_timeout, _cluster.Time);
            using var stopOrSilence = CancellationTokenSource.CreateLinkedTokenSource(stop, silence.Token);
            try
            {
                response = await connection.ReadAnyAsync(stopOrSilence.Token);
            }
            catch (OperationCanceledException) when (!stop.IsCancellationRequested)
            {
                // The subscription went silent. The next one will show whether the node still answers.
                return true;
            }

            batches++;
        }

        // Pause if the subscription ended right after it began, so that reconnecting does not become a busy loop.
        return batches > 1;
    }

    /// <summary>
    /// Waits for an answer, and reports the node unresponsive after the timeout. Keeps waiting instead of reconnecting,
    /// because more connections would fill the queue of a frozen node.
    /// </summary>
    private async Task<T> AwaitNodeAsync<T>(Task<T> answer)
    {
        while (true)
        {
            try
            {
                return await answer.WaitAsync(_timeout, _cluster.Time);
            }
            catch (TimeoutException)
            {
                await OnUnresponsiveAsync(TimeoutProblem);
            }
        }
    }

    /// <summary>
    /// Adds to the feed that the node does not answer. During <see cref="StartGrace"/>, only logs the problem.
    /// </summary>
    private async Task OnUnresponsiveAsync(string problem)
    {
        var previousProblem = _problem;
        _problem = problem;
        var isInStartGrace = _awaitingFirstAnswerSince is { } since && _cluster.Time.GetElapsedTime(since) < StartGrace;
        if (!isInStartGrace) await AddAsync(_position.OnUnresponsive(problem));
        else if (problem != previousProblem) await _log.WriteLineAsync($"waiting for the node: {problem}");
    }
}
