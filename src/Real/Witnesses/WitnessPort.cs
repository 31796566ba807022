using System.Collections.Concurrent;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Carries out a node's calls to arbiters, heuristics and quorum disks. Each call gets exactly one reply, within its
/// timeout.
/// </summary>
/// <param name="reply">Delivers a reply to the component with the given number. It is called on any thread.</param>
internal sealed class WitnessPort(NodeId self, ClusterKey key, ChildRunner children, Action<int, Reply> reply)
    : IWitnesses, IDisposable
{
    private static readonly string[] Environment =
        ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C.UTF-8"];

    /// <summary>
    /// Serialises the access to each quorum disk. It is static, because a write that hangs must also block the node's
    /// next incarnation in this process. Between processes, the lock of <see cref="DiskServer"/> does the same.
    /// </summary>
    private static readonly ConcurrentDictionary<(string Device, NodeId Node), SemaphoreSlim> DiskLocks = new();

    private readonly ConcurrentDictionary<ArbiterAddress, ArbiterClient> _clients = [];
    private readonly ConcurrentDictionary<string, ISharedDisk?> _disks = [];
    private readonly CancellationTokenSource _disposed = new();
    private volatile ClusterKey _key = key;

    public TimeProvider Time { get; init; } = TimeProvider.System;

    public HostNames Hosts { get; init; } = new(dataDirectory: null);

    /// <summary>Provides the open quorum disks. Null if this process opens a disk anew for each request.</summary>
    public SharedDisks? Disks { get; init; }

    /// <inheritdoc cref="KeyResult.Arbiters"/>
    public IEnumerable<string> ArbitersWithCurrentKey =>
        _clients.Where(each => each.Value.HasCurrentKey).Select(each => $"{each.Key.Host}:{each.Key.Port}");

    /// <summary>Starts a call without waiting for it. Each lambda builds the reply for a call that fails.</summary>
    public void Ask(int component, WitnessCall call) => _ = call switch
    {
        ArbiterCall arbiterCall =>
            ReplyAsync(component, call, CallArbiterAsync(arbiterCall), reason =>
                new ArbiterReply(call.Id, Answer: null, reason)),
        HeuristicsCall heuristicsCall =>
            ReplyAsync(
                component, call, RunHeuristicsAsync(heuristicsCall), reason => new HeuristicsReply(call.Id, reason)),
        QuorumDiskCall diskCall =>
            ReplyAsync(component, call, CallQuorumDiskAsync(diskCall), reason =>
                new QuorumDiskReply(call.Id, Identity: 0, Sectors: [], reason)),
        _ => throw new InvariantViolation($"no witness takes {call.GetType().Name}"),
    };

    /// <summary>Switches to new keys. Connections are reopened only if the keys differ from the current ones.</summary>
    public void ReplaceKey(ClusterKey next)
    {
        // The keys are the same if each new key is found at the same position among the current ones.
        var hasSameKeys =
            next.AcceptedKeys.Select(_key.IndexOf).SequenceEqual(Enumerable.Range(0, _key.AcceptedKeys.Length));
        if (!hasSameKeys) _key = next;
    }

    public void Dispose()
    {
        _disposed.Cancel();
        foreach (var client in _clients.Values) client.Dispose();
    }

    /// <summary>Awaits the work and delivers its reply. If the work throws, delivers a failure reply.</summary>
    private async Task ReplyAsync(
        int component, WitnessCall call, Task<Reply> work, Func<string, Reply> createFailureReply)
    {
        Reply result;
        try
        {
            result = await work.ConfigureAwait(false);
        }
        catch (Exception fault)
        {
            var hasTimedOut = fault is TimeoutException or OperationCanceledException;
            result =
                createFailureReply(hasTimedOut ? $"no answer within {call.Timeout.TotalSeconds} s" : fault.Message);
        }

        if (!_disposed.IsCancellationRequested) reply(component, result);
    }

    private async Task<Reply> CallArbiterAsync(ArbiterCall call)
    {
        if (!_clients.TryGetValue(call.Arbiter, out var client))
        {
            client = new ArbiterClient(call.Arbiter, self, () => _key, Time, Hosts);
            _clients[call.Arbiter] = client;
        }
        var (answer, fault) =
            await client.SendRequestAsync(call.Request).WaitAsync(call.Timeout, Time).ConfigureAwait(false);
        return new ArbiterReply(call.Id, answer, fault);
    }

    /// <summary>Runs all heuristics at once. The reply has the first failure, or an empty text if all passed.</summary>
    private async Task<Reply> RunHeuristicsAsync(HeuristicsCall call)
    {
        var runs = call.Commands.Select(command => RunHeuristicsAsync(command.Key, command.Value, call.Timeout));
        var faults = await Task.WhenAll(runs).ConfigureAwait(false);
        return new HeuristicsReply(call.Id, faults.FirstOrDefault(fault => fault != "", ""));
    }

    /// <returns>A description of the heuristic's failure, or empty if it passed.</returns>
    private async Task<string> RunHeuristicsAsync(string name, string command, TimeSpan timeout)
    {
        var run = children.RunAsync(
            new ChildSpec("/bin/sh", ["-c", command], Environment, Input: "", timeout, IsUrgent: true));
        // A child that ignores SIGTERM gets a grace period from the runner, so the run may outlast its timeout. A vote
        // must not wait for that, so stop waiting at the timeout, and treat an unfinished run as timed out.
        await ((Task)run).WaitAsync(timeout, Time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var result = run.IsCompleted
            ? await run.ConfigureAwait(false)
            : new(ChildEnd.TimedOut, Code: 0, Output: "", Error: "");
        var detail = result.LastErrorLine == "" ? "" : $": {result.LastErrorLine}";
        return result.End switch
        {
            ChildEnd.Exited => result.Code == 0 ? "" : $"'{name}' exited with {result.Code}{detail}",
            ChildEnd.Signalled => $"'{name}' ended by signal {result.Code}",
            ChildEnd.TimedOut => $"'{name}' timed out after {timeout.TotalSeconds} s",
            _ => $"'{name}' could not be started{detail}",
        };
    }

    /// <summary>Writes this node's block of a quorum disk and reads all blocks, one call per disk at a time.</summary>
    private async Task<Reply> CallQuorumDiskAsync(QuorumDiskCall call)
    {
        using var timeout = new CancellationTokenSource(call.Timeout, Time);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, _disposed.Token);
        var diskLock = DiskLocks.GetOrAdd((call.Device, self), _ => new SemaphoreSlim(1));
        await diskLock.WaitAsync(cancellation.Token).ConfigureAwait(false);
        // Use a dedicated thread, because a disk may hang.
        var exchange = Task.Factory.StartNew(
            Exchange, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        return await exchange.WaitAsync(cancellation.Token).ConfigureAwait(false);

        Reply Exchange()
        {
            try
            {
                // Open the disk on first use. Without Disks it is null, and QuorumDiskFile opens the device itself.
                var disk = _disks.GetOrAdd(call.Device, path => Disks?.Add(path, isExclusive: true));
                return new QuorumDiskFile(call.Device, _key.Name, disk).Exchange(self, call);
            }
            finally
            {
                diskLock.Release();
            }
        }
    }
}
