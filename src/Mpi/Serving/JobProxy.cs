using System.Text;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.Mpi;

/// <summary>
/// Runs a job's ranks on one node. However the proxy ends, its ranks end with it (see <see cref="JobNamespace"/>).
/// </summary>
/// <remarks>
/// A "rank" is one process of an MPI job. The "runner" is the command <c>ocf mpi run</c>, which controls the job. On
/// each node a "launcher" starts this proxy, which then works as follows:
/// <list type="number">
/// <item>It joins the job's process group, through which it exchanges encrypted messages with the runner.</item>
/// <item>On <c>Start</c>, it starts its ranks, and then forwards their input, output and exit status. It also serves
/// PMI, the protocol by which ranks exchange key-value pairs and wait at barriers.</item>
/// <item>On <c>Stop</c>, it kills the ranks, forwards their remaining output, and ends.</item>
/// </list>
/// The proxy also ends if the launcher or the runner is gone, or the node stays without quorum.
/// </remarks>
internal sealed class JobProxy(JobChannel channel, MpiJob job, string node, RankUser user, JobTasks jobTasks)
{
    /// <summary>How many chunks of output may await the runner's acknowledgement before the ranks block.</summary>
    private const int OutputWindow = 4;

    private readonly SemaphoreSlim _outputCredits = new(OutputWindow);
    private readonly PmiExchange _exchange = new(channel, job);
    private readonly List<RankProcess> _ranks = [];
    private readonly List<Task> _outputTasks = [];
    private volatile bool _isStopping;

    /// <summary>
    /// Runs a proxy, which must be process 1 of its PID namespace. The launcher writes the job as one line to
    /// <paramref name="launcher"/>, and keeps that stream open as long as it lives.
    /// </summary>
    public static async Task RunAsync(Cluster cluster, string node, RankUser user, TextReader launcher)
    {
        if (Environment.ProcessId != 1 || MpiJob.Parse(launcher.ReadLine() ?? "") is not { } job)
            throw new CommandFailure(ExitCode.Usage, "--proxy is only for the launcher itself");
        using var jobTasks = new JobTasks();
        StartThread(() =>
        {
            launcher.ReadToEnd();
            jobTasks.Complete();
        });
        jobTasks.Start(cancellation => QuorumProbe.WatchAsync(cluster, cancellation));
        jobTasks.Start(async cancellation =>
        {
            // The ticket is a token that admits this node's proxy to the job's group.
            await using var group = await JobChannel.JoinAsync(cluster, job.Id, job.ComputeTicket(node), cancellation);
            var proxy = new JobProxy(new JobChannel(group, job), job, node, user, jobTasks);
            await foreach (var groupEvent in group.ReadAsync(cancellation)) proxy.OnEvent(groupEvent);
        });
        await jobTasks.Completion;
    }

    private static void StartThread(ThreadStart blockingWork) =>
        new Thread(blockingWork) { IsBackground = true }.Start();

    private void OnEvent(GroupEvent groupEvent)
    {
        if (groupEvent is GroupMessage encrypted && channel.Decrypt(encrypted) is { } message) OnMessage(message);
        if (groupEvent is not GroupMembers members) return;
        if (members.Gone.Any(each => each.Member.Id == job.Runner)) jobTasks.Complete();
    }

    private void OnMessage(JobMessage message)
    {
        switch (message.Kind)
        {
            case JobMessageKind.Start when !_isStopping:
                StartRanks();
                break;
            case JobMessageKind.Stop:
                jobTasks.Start(StopAsync);
                break;
            case JobMessageKind.Input when _ranks is [{ Rank: 0 } first, ..]:
                jobTasks.Start(async cancellation =>
                {
                    if (await first.TryWriteAsync(message.Data, cancellation))
                        await channel.SendAsync(new(JobMessageKind.InputWritten), cancellation);
                });
                break;
            case JobMessageKind.OutputWritten when job.NodeOf(message.Rank) == node:
                _outputCredits.Release();
                break;
            case JobMessageKind.Put:
                _exchange.OnPut(message.Data.Span);
                break;
            case JobMessageKind.BarrierEntered:
                _exchange.OnBarrierEntered();
                break;
        }
    }

    private void StartRanks()
    {
        var rankNumbers = job.RanksOn(node);
        try
        {
            foreach (var number in rankNumbers) _ranks.Add(new RankProcess(job, number, user));
        }
        catch (IOException fault)
        {
            var reason = Encoding.UTF8.GetBytes($"could not be started: {fault.Message}");
            // The list has the ranks that did start, so the next one has failed.
            var failedRank = rankNumbers[_ranks.Count];
            var failure = new JobMessage(JobMessageKind.Failed, failedRank, ExitCode.Unavailable, reason);
            jobTasks.Start(cancellation => channel.SendAsync(failure, cancellation));
        }

        foreach (var rank in _ranks)
        {
            jobTasks.Start(cancellation => ServeRankAsync(rank, cancellation));
            jobTasks.Start(cancellation =>
            {
                // Descriptors 1 and 2 are the rank's standard output and standard error.
                var forwarding = Task.WhenAll(
                    ForwardOutputAsync(rank, descriptor: 1, cancellation),
                    ForwardOutputAsync(rank, descriptor: 2, cancellation));
                _outputTasks.Add(forwarding);
                return forwarding;
            });
        }

        StartThread(() => RankProcess.Reap(_ranks));
    }

    private async Task ServeRankAsync(RankProcess rank, CancellationToken cancellation)
    {
        // Serve the rank's PMI commands to their end first, so that a last one, such as an abort, precedes the exit.
        await new PmiSession(rank, job, channel, _exchange).ServeAsync(cancellation);
        var status = await rank.Exit;
        var wasKilledByProxy = _isStopping && status == Libc.Kill;
        if (!wasKilledByProxy)
            await channel.SendAsync(new(JobMessageKind.Exited, rank.Rank, status), cancellation);
    }

    private async Task ForwardOutputAsync(RankProcess rank, int descriptor, CancellationToken cancellation)
    {
        await foreach (var chunk in rank.ReadAsync(descriptor))
        {
            await _outputCredits.WaitAsync(cancellation);
            await channel.SendAsync(new(JobMessageKind.Output, rank.Rank, descriptor, chunk), cancellation);
        }
    }

    private async Task StopAsync(CancellationToken cancellation)
    {
        _isStopping = true;
        foreach (var rank in _ranks) rank.Kill();
        await Task.WhenAll([.. _outputTasks, .. _ranks.Select(rank => rank.Exit)]);
        await channel.SendAsync(new(JobMessageKind.Stopped), cancellation);
        jobTasks.Complete();
    }
}
