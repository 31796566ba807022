using System.Security.Cryptography;

namespace Ocf.Client;

/// <summary>
/// The client's only source of time, randomness and its own name. The worker process of the simulator replaces these
/// before it creates a client, so that a run depends on its seed alone.
/// </summary>
internal static class ClientEnvironment
{
    private static TimeProvider? _simulatedTime;
    private static Func<Random>? _simulatedRandom;
    private static Action<Exception>? _reportSimulatedFailure;

    public static TimeProvider Time => _simulatedTime ?? TimeProvider.System;

    public static long Timestamp => Time.GetTimestamp();

    /// <summary>How other clients see this one, for example as the holder of a lock.</summary>
    public static string ProgramName => IsSimulated
        ? "application"
        : $"{Path.GetFileName(Environment.ProcessPath)} (process {Environment.ProcessId})";

    /// <summary>Whether the client runs in the simulator, where it must neither start nor block a thread.</summary>
    public static bool IsSimulated => _simulatedRandom is not null;

    /// <summary>Switches this process to the simulator's time and randomness.</summary>
    /// <param name="time">The clock of whichever application runs at the moment.</param>
    /// <param name="random">Gives the generator of that application.</param>
    /// <param name="reportFailure">Gets an exception of that application which nothing else would notice.</param>
    public static void Simulate(TimeProvider time, Func<Random> random, Action<Exception> reportFailure)
    {
        _reportSimulatedFailure = reportFailure;
        _simulatedTime = time;
        _simulatedRandom = random;
    }

    public static TimeSpan ElapsedSince(long timestamp) => Time.GetElapsedTime(timestamp);

    public static Task DelayAsync(TimeSpan delay, CancellationToken cancellation = default) =>
        Task.Delay(delay, Time, cancellation);

    /// <summary>A linked source whose <c>CancelAfter</c> follows <see cref="Time"/>.</summary>
    public static CancellationTokenSource CreateLinkedSource(CancellationToken cancellation) =>
        IsSimulated ? LinkInSimulation(cancellation) : CancellationTokenSource.CreateLinkedTokenSource(cancellation);

    /// <summary>
    /// Observes the callbacks that a cancellation runs. A real client ignores their exceptions, but in the simulator
    /// such an exception fails the test.
    /// </summary>
    /// <param name="cancelling">The task that <c>CancelAsync</c> returned. This method returns the same task.</param>
    public static Task WatchCallbacks(Task cancelling)
    {
        if (_reportSimulatedFailure is { } reportFailure) _ = ReportAsync(cancelling, reportFailure);
        return cancelling;
    }

    public static ulong NewRandomNumber() => _simulatedRandom is { } random
        ? (ulong)random().NextInt64()
        : BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)));

    /// <summary>32 hexadecimal digits that no other client chooses.</summary>
    public static string NewUniqueName() =>
        IsSimulated ? $"{NewRandomNumber():x16}{NewRandomNumber():x16}" : $"{Guid.NewGuid():N}";

    private static async Task ReportAsync(Task cancelling, Action<Exception> reportFailure)
    {
        try
        {
            await cancelling.ConfigureAwait(false);
        }
        catch (AggregateException faults)
        {
            reportFailure(faults.GetBaseException());
        }
    }

    /// <summary>
    /// Links a source by hand, because the framework's linked sources always use the system's timers.
    /// </summary>
    private static CancellationTokenSource LinkInSimulation(CancellationToken cancellation)
    {
        var source = new CancellationTokenSource(Timeout.InfiniteTimeSpan, Time);
        cancellation.Register(() =>
        {
            try
            {
                source.Cancel();
            }
            catch (ObjectDisposedException)
            {
                // The call has ended. Its registration is never removed, which costs little in a run of a few minutes.
            }
        });
        return source;
    }
}
