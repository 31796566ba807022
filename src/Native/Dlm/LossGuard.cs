using System.Globalization;
using System.Text;
using Ocf.Client;
using Ocf.Nodes;

namespace Ocf.Native;

/// <summary>
/// Ends a process that keeps a lost lock. A program of libdlm assumes that it is fenced before another gets its locks,
/// but Ocf also passes them on when a lease expires, and when a node restarts or leaves.
/// </summary>
internal sealed class LossGuard(LockspaceClient client, TimeSpan grace) : IDisposable
{
    private const string Variable = "OCF_DLM_GRACE_MS";

    /// <summary>systemd waits as long before it restarts a node, which then frees the locks.</summary>
    private const int DefaultMilliseconds = 100;

    private const int ExitUnavailable = 69, StandardError = 2;

    // The locks that the program knows to hold in a mode above NL.
    private readonly HashSet<uint> _held = [];
    private readonly CancellationTokenSource _safe = new();
    private Timer? _timer;

    public static TimeSpan ReadGrace() => TimeSpan.FromMilliseconds(
        Environment.GetEnvironmentVariable(Variable) is not { } text ? DefaultMilliseconds
        : int.TryParse(text, CultureInfo.InvariantCulture, out var number) && number >= -1 ? number
        : throw new ErrnoException(Errno.EINVAL, Print($"{Variable} is in milliseconds, or -1, not '{text}'")));

    public bool IsHeld(uint id) => _held.Contains(id);

    public void SetHeld(uint id, bool isHeld)
    {
        if (isHeld) _held.Add(id);
        else if (_held.Remove(id) && _held.Count == 0 && client.Failure is not null) Dispose();
    }

    public void OnFailed(ErrnoException failure)
    {
        if (_held.Count == 0) Dispose();
        else _timer = new(_ => OnGraceOver(failure), null, grace, TimeSpan.Zero);
    }

    /// <summary>
    /// A node that leaves frees its locks without a delay. So they fail a step earlier, while it waits for clients. The
    /// task ends when the node knows of this client.
    /// </summary>
    public Task WatchLeaveAsync(Cluster cluster)
    {
        // A resource keeps its locks for its stop action, which comes between that step and the leave.
        if (Environment.GetEnvironmentVariable("OCF_RESOURCE_INSTANCE") is not null) return Task.CompletedTask;
        var registered = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        return Task.WhenAny(registered.Task, FollowLeaveAsync(cluster, registered)).Unwrap();
    }

    /// <summary>The program relies on no lock any more, so the node may pass them on.</summary>
    public void Dispose()
    {
        lock (client.Gate)
        {
            _held.Clear();
            _timer?.Dispose();
            _ = _safe.CancelAsync();
            if (client.Failure is not null) client.Channel.Dispose();
        }
    }

    private async Task FollowLeaveAsync(Cluster cluster, TaskCompletionSource registered)
    {
        await foreach (var leave in cluster.WatchLeaveAsync(LockspaceClient.Program, cancellation: _safe.Token)
            .ConfigureAwait(false))
        {
            if (leave.Step == LeaveStep.Start) client.Fail(new(Errno.ENOLCK, "the node leaves the cluster"));
            registered.TrySetResult();
            if (leave.Step == LeaveStep.Start) await Task.Delay(Timeout.Infinite, _safe.Token).ConfigureAwait(false);
        }
    }

    private void OnGraceOver(ErrnoException failure)
    {
        lock (client.Gate)
        {
            if (_held.Count == 0) return;
            Print($"ending {LockspaceClient.Program}, which has kept a lost lock for {grace.TotalMilliseconds} ms "
                + $"({Variable}): {failure.Message}");
            // Not exit(), whose handlers might flush what the lock protects.
            Libc.Exit(ExitUnavailable);
        }
    }

    /// <summary>Console would install signal handlers, and wait for a full pipe.</summary>
    private static string Print(string message)
    {
        Libc.WriteIfReady(StandardError, Encoding.UTF8.GetBytes($"libdlm: {message}\n"));
        return message;
    }
}
