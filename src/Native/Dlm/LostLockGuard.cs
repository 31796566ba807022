using System.Globalization;
using System.Text;
using Ocf.Client;
using Ocf.Nodes;

namespace Ocf.Native;

/// <summary>
/// Terminates a process that keeps a lost lock beyond a grace period. A libdlm client assumes that it is fenced before
/// its locks go to another client. Ocf, however, also reassigns locks when a lease expires, and when a node restarts or
/// leaves.
/// </summary>
internal sealed class LostLockGuard(LockspaceClient client, TimeSpan grace) : IDisposable
{
    private const string GraceVariable = "OCF_DLM_GRACE_MS";

    /// <summary>
    /// The default grace period. It must end before systemd restarts the node, because that frees the locks.
    /// </summary>
    private const int DefaultGraceMilliseconds = 100;

    // EX_UNAVAILABLE of sysexits.h, and the file descriptor of standard error.
    private const int ExitUnavailable = 69, StandardError = 2;

    // The locks that the client believes it holds, except those in the null mode (NL), which protect nothing.
    private readonly HashSet<uint> _heldLockIds = [];

    // Cancelled when the guard stops. That ends FollowLeaveAsync, which lets a leaving node continue.
    private readonly CancellationTokenSource _stopped = new();
    private Timer? _graceTimer;

    /// <summary>Reads the grace period from the environment. A value of -1 means that it never ends.</summary>
    public static TimeSpan ReadGracePeriod()
    {
        var text = Environment.GetEnvironmentVariable(GraceVariable);
        if (text is null) return TimeSpan.FromMilliseconds(DefaultGraceMilliseconds);
        if (int.TryParse(text, CultureInfo.InvariantCulture, out var number) && number >= -1)
            return TimeSpan.FromMilliseconds(number);
        throw new ErrnoException(
            Errno.EINVAL, PrintAndReturn($"{GraceVariable} is in milliseconds, or -1, not '{text}'"));
    }

    public bool IsHeld(uint id) => _heldLockIds.Contains(id);

    public void SetHeld(uint id, bool isHeld)
    {
        if (isHeld)
        {
            _heldLockIds.Add(id);
            return;
        }

        // After a failure, the guard stops as soon as the client gives up its last lock.
        var wasHeld = _heldLockIds.Remove(id);
        if (wasHeld && _heldLockIds.Count == 0 && client.Failure is not null) Dispose();
    }

    /// <summary>Starts the grace period when the lockspace fails, or stops the guard if no lock is held.</summary>
    public void OnFailed(ErrnoException failure)
    {
        if (_heldLockIds.Count == 0) Dispose();
        else _graceTimer = new(_ => OnGraceExpired(failure), null, grace, TimeSpan.Zero);
    }

    /// <summary>
    /// Watches for this node's leave from the cluster, and fails the client's locks at the start of the leave. The node
    /// still waits for its clients then, whereas later it frees their locks without a grace period. The returned task
    /// completes once the node has registered this client, or once the watch has ended.
    /// </summary>
    public Task WatchLeaveAsync(Cluster cluster)
    {
        // Do not watch in the process of a cluster resource. Such a process needs its locks until the leaving node
        // stops the resource, which comes after the start of the leave.
        if (Environment.GetEnvironmentVariable("OCF_RESOURCE_INSTANCE") is not null) return Task.CompletedTask;
        var registered = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        return Task.WhenAny(registered.Task, FollowLeaveAsync(cluster, registered)).Unwrap();
    }

    /// <summary>
    /// Stops the guard once the client relies on no lock any more, so that the node may reassign them.
    /// </summary>
    public void Dispose()
    {
        lock (client.Gate)
        {
            _heldLockIds.Clear();
            _graceTimer?.Dispose();
            _ = _stopped.CancelAsync();
            if (client.Failure is not null) client.Channel.Dispose();
        }
    }

    private async Task FollowLeaveAsync(Cluster cluster, TaskCompletionSource registered)
    {
        await foreach (var leave in cluster.WatchLeaveAsync(LockspaceClient.ClientLabel, cancellation: _stopped.Token)
            .ConfigureAwait(false))
        {
            if (leave.Step == LeaveStep.Start) client.Fail(new(Errno.ENOLCK, "the node leaves the cluster"));
            registered.TrySetResult();
            // Hold up the leave at this step until the client has given up its locks.
            if (leave.Step == LeaveStep.Start) await Task.Delay(Timeout.Infinite, _stopped.Token).ConfigureAwait(false);
        }
    }

    private void OnGraceExpired(ErrnoException failure)
    {
        lock (client.Gate)
        {
            if (_heldLockIds.Count == 0) return;
            PrintAndReturn(
                $"ending {LockspaceClient.ClientLabel}, which has kept a lost lock for {grace.TotalMilliseconds} ms "
                    + $"({GraceVariable}): {failure.Message}");
            // Use _exit(), because the handlers that exit() runs might flush data that the lock protects.
            Libc.Exit(ExitUnavailable);
        }
    }

    /// <summary>
    /// Writes a message to standard error, and returns it. Avoids <c>Console</c>, which would install signal handlers
    /// and block on a full pipe.
    /// </summary>
    private static string PrintAndReturn(string message)
    {
        Libc.WriteIfReady(StandardError, Encoding.UTF8.GetBytes($"libdlm: {message}\n"));
        return message;
    }
}
