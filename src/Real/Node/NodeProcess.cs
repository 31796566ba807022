using Ocf.Configuration;
using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// The <c>ocf node run</c> process, which runs one node from reading its cluster file to its exit. When the members
/// agree on a configuration that cannot be applied live, the process restarts its node as a new incarnation, while the
/// resources keep running.
/// </summary>
public static class NodeProcess
{
    /// <summary>
    /// The minimum size of the thread pool. A hung file operation blocks a thread of the pool, which also runs timers
    /// and sockets. Below this number the pool adds threads at once, and above it only two per second.
    /// </summary>
    private const int MinPoolThreads = 16;

    /// <summary>Runs until the node has left the cluster, or cannot go on. Returns the exit code.</summary>
    /// <param name="read">Parses a cluster file, given its bytes and the name to use for it in remarks.</param>
    /// <param name="log">Standard error.</param>
    public static async Task<int> RunAsync(
        NodeProcessOptions options, Func<byte[], string, NodeSettings> read, Stream log)
    {
        Scheduling.IsRealtimeDisabled = !options.Realtime;
        options = options.WithFullPaths();
        using var startupLog = new NodeLog(log, options.LogFormat, options.Node ?? "-");
        if (Processors.UnsupportedReason is { } refusal)
        {
            startupLog.Error("start", refusal);
            return NodeExitCode.BadConfiguration;
        }

        using var signals = new StopSignals();
        PrepareProcess(options, startupLog);
        using var guard = options.Realtime ? StartGuard(startupLog) : null;
        try
        {
            return await RunIncarnationsAsync(options, read, log, startupLog, signals, guard).ConfigureAwait(false);
        }
        catch (ConfigurationFault fault)
        {
            startupLog.Error("start", fault.Message);
            return NodeExitCode.BadConfiguration;
        }
        catch (Exception fault) when (fault is StoreFault or IOException or UnauthorizedAccessException)
        {
            startupLog.Error("store", fault.Message);
            return NodeExitCode.Store;
        }
    }

    /// <summary>Runs one incarnation after another, until one ends for good. Returns the exit code.</summary>
    private static async Task<int> RunIncarnationsAsync(
        NodeProcessOptions options, Func<byte[], string, NodeSettings> parseFile, Stream log, NodeLog startupLog,
        StopSignals signals, PriorityGuard? guard)
    {
        // The cluster file for the next incarnation, and its revision. The revision is null at first, so that the first
        // incarnation determines it from the data directory.
        var file = ReadFile(options.ConfigPath);
        AgreedText? revision = null;
        // The previous cluster file, to go back to if the node cannot start with the new one; null if there is none.
        byte[]? fallbackFile = null;
        // How the previous incarnation ended, and whether any incarnation has started its node.
        var lastEnd = default(IncarnationEnd);
        var hasRun = false;
        while (true)
        {
            var settings = parseFile(file, options.ConfigPath);
            LogRemarks(settings.Remarks, startupLog);
            if (settings.Cluster is null) return NodeExitCode.BadConfiguration;
            var incarnation =
                new NodeIncarnation(options, parseFile, log, signals) { PreviousEnd = lastEnd, Guard = guard };
            // An incarnation normally waits for an address that the machine does not have yet. A node that has run must
            // not wait for a changed address, because its resources are still running. It fails at once instead, and
            // the catch below goes back to the previous file.
            var canFallBackToOldAddresses = hasRun && fallbackFile is not null
                && !HaveSameAddresses(parseFile(fallbackFile, options.ConfigPath), settings);
            var addressWait =
                new AddressWait(startupLog, signals.StopRequested) { HasFallback = canFallBackToOldAddresses };
            try
            {
                lastEnd = await incarnation.RunAsync(file, settings, revision, addressWait).ConfigureAwait(false);
                hasRun |= incarnation.HasStarted;
                if (lastEnd.Next is not { } next) return lastEnd.Code;
                // A node that left because its disk was full restarts only when there is space again.
                if (lastEnd.AwaitedReserve is { } reserve
                    && !await AwaitSpaceAsync(reserve, signals.StopRequested, startupLog))
                    return NodeExitCode.Left;
                file = next.File;
                revision = next.Agreed;
                fallbackFile = next.Fallback;
            }
            catch (ConfigurationFault fault) when (fallbackFile is not null && revision is not null)
            {
                // Go back to the previous file. The resources still run, so a node that exited here would be
                // fenced, and the same could happen to every node.
                startupLog.Error(
                    "config", $"this node cannot run change {revision.Number} of the configuration, and " +
                    $"goes on with the last one: {fault.Message}");
                file = fallbackFile;
                // Keep the revision's number but clear its text: the node knows the revision, but runs another file.
                revision = revision with { Text = "" };
                fallbackFile = null;
            }
        }
    }

    private static void PrepareProcess(NodeProcessOptions options, NodeLog log)
    {
        ThreadPool.GetMinThreads(out var workers, out var ports);
        ThreadPool.SetMinThreads(Math.Max(workers, MinPoolThreads), ports);
        DescriptorLimit.Raise();
        Accounts.EnsureHomeVariable();
        if (options.Realtime && MemoryLock.Lock() is { } why)
            log.Notice("start", $"memory is not locked, so swapping can get this node fenced: {why}");
    }

    /// <summary>
    /// Starts the helper process that raises this process's priority when the node's thread is late. Returns null if
    /// there is no helper program, or it cannot start.
    /// </summary>
    private static PriorityGuard? StartGuard(NodeLog log)
    {
        try
        {
            return DiskProcess.Program is { } program
                ? PriorityGuard.Start(program, code => Warn($"has ended with exit code {code}"))
                : null;
        }
        catch (IOException fault)
        {
            Warn($"cannot start ({fault.Message})");
            return null;
        }

        void Warn(string problem) =>
            log.Warning("start", $"ocf-priority {problem}, so until Ocf restarts an overload can get this node fenced");
    }

    private static bool HaveSameAddresses(NodeSettings first, NodeSettings second) =>
        AddressesOf(first).SequenceEqual(AddressesOf(second));

    private static IEnumerable<string> AddressesOf(NodeSettings settings) =>
        (settings.Cluster?.Nodes ?? []).SelectMany(node => node.Addresses);

    /// <summary>Waits until the data directory has enough space for the node to join again.</summary>
    /// <returns>False if the process is asked to stop meanwhile.</returns>
    private static async Task<bool> AwaitSpaceAsync(StoreReserve reserve, Task stop, NodeLog log)
    {
        log.Warning("store", "this node has left, and joins again when its data directory has space");
        do await Task.WhenAny(stop, Task.Delay(DiskMeasured.Interval)).ConfigureAwait(false);
        while (!stop.IsCompleted && reserve.Measure() is { AllowsReturn: false });
        return !stop.IsCompleted;
    }

    private static byte[] ReadFile(string path)
    {
        if (Directory.Exists(path)) throw new ConfigurationFault($"{path}: this is a directory, not a cluster file");
        try
        {
            if (new FileInfo(path) is { Exists: true, Length: > Changes.ChangeConfiguration.MaxFile })
                throw new ConfigurationFault($"{path}: the file is larger than 4 MiB");
            return File.ReadAllBytes(path);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new ConfigurationFault(fault.Message);
        }
    }

    private static void LogRemarks(IReadOnlyList<SettingsRemark> remarks, NodeLog log)
    {
        foreach (var remark in remarks)
        {
            if (remark.IsError) log.Error("config", remark.Text);
            else log.Notice("config", remark.Text);
        }
    }
}
