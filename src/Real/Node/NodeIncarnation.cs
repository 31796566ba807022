using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>How an incarnation of a node ended.</summary>
/// <param name="Code">The exit code of the process, if it is to end.</param>
/// <param name="Next">The configuration with which the next incarnation begins; null if the process is to end.</param>
/// <param name="IncarnationKnownToPeers">
/// If peers have refused this incarnation, the highest incarnation number that they remember; otherwise zero.
/// </param>
internal readonly record struct IncarnationEnd(int Code, NextConfiguration? Next, ulong IncarnationKnownToPeers = 0)
{
    /// <summary>
    /// If the node left because its disk was full: the store's reserve of disk space, which must be restored before the
    /// next incarnation starts. Null to start at once.
    /// </summary>
    public StoreReserve? AwaitedReserve { get; init; }

    /// <summary>Whether the ended incarnation ran the revision without having written it to disk.</summary>
    public bool IsUnwritten { get; init; }
}

/// <summary>
/// Runs one incarnation of this process's node. It opens the data directory, builds the node with its control socket
/// and its <see cref="ClusterFilePort"/>, which reads and writes the cluster file for the node. It then starts the
/// node, and waits until the node leaves, fails or must restart.
/// </summary>
internal sealed class NodeIncarnation(
    NodeProcessOptions options, Func<byte[], string, NodeSettings> parseFile, Stream logStream, StopSignals signals)
{
    /// <summary>
    /// How long to wait for a write of the cluster file that is in progress when the incarnation ends.
    /// </summary>
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan SecretCheckInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LastMessagesDelay = TimeSpan.FromMilliseconds(50);

    // Completed by the first event that ends this incarnation.
    // A null result means a restart with the configuration that this incarnation has when it ends.
    private readonly TaskCompletionSource<IncarnationEnd?> _ended =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    // How the node has left the cluster; null unless it has left cleanly.
    private Departing? _departure;

    // If peers have refused this incarnation, the highest incarnation number that they remember; otherwise zero.
    private ulong _incarnationKnownToPeers;

    /// <summary>How the previous incarnation in this process ended.</summary>
    public IncarnationEnd PreviousEnd { get; init; }

    /// <inheritdoc cref="NodePump.Guard"/>
    public PriorityGuard? Guard { get; init; }

    /// <summary>
    /// Whether the node actually ran, as opposed to just finding that it must start with another file. Valid only after
    /// the incarnation has ended.
    /// </summary>
    public bool HasStarted => _ended.Task.IsCompleted;

    /// <summary>Runs the incarnation to its end.</summary>
    /// <returns>The default value, with exit code 0, if the process is stopped while it waits for an address.</returns>
    /// <param name="file">The content of the cluster file.</param>
    /// <param name="settings">The parsed content of the file.</param>
    /// <param name="revision">
    /// The revision that the file comes from, or null to determine it from the stored files.
    /// </param>
    public async Task<IncarnationEnd> RunAsync(
        byte[] file, NodeSettings settings, AgreedText? revision, AddressWait addressWaiter)
    {
        var configuration = settings.Cluster ?? throw new ArgumentException("a file with errors", nameof(settings));
        if (await addressWaiter.IdentifyAsync(configuration, options).ConfigureAwait(false) is not { } self)
            return default;
        var name = configuration.NameOf(self);
        var dataDirectory =
            DataDirectory.LockUntilExit(options.DataDirectory ?? DataDirectory.DefaultPathOf(configuration.Name, name));
        var files = new ConfigurationFiles(options.ConfigPath, dataDirectory.Location);
        // If the file on disk is outdated, end before the node starts, and have the caller run the committed revision.
        if (revision is null && files.FindReplacementFor(file) is { } replacement)
            return new IncarnationEnd(Code: 0, replacement);
        var key = options.LoadKey(settings, configuration);
        configuration = configuration with { Agreed = revision ?? DetermineRevision(file, files) };
        var unfencing = new UnfencingAgents(dataDirectory.Location);
        configuration = await MarkUnfencingDevicesAsync(configuration, unfencing).ConfigureAwait(false);

        // Build the node, once this machine has the node's network address.
        using var log = new NodeLog(logStream, options.LogFormat, name);
        var events = new NodeEvents(configuration, log);
        var hostNames = new HostNames(dataDirectory.Location);
        var addressTask =
            addressWaiter.WaitUntilAsync(() => AddressWait.WhyAbsentAsync(hostNames, configuration, self));
        var hasAddress = await addressTask.ConfigureAwait(false);
        if (!hasAddress) return default;
        var nodeOptions =
            CreateNodeOptions(name, dataDirectory, hostNames.EndPointsOf(configuration, self), key) with { Hosts =
                hostNames };
        using var node = new RealNode(configuration, self, nodeOptions, events);
        LogStart(node, log);
        await node.CheckAgentsAsync().ConfigureAwait(false);

        // Connect the node to its cluster file and its control socket.
        var clusterFile = new ClusterFilePort(options, parseFile, node, files, hostNames, log, (file, settings));
        node.ClusterFile = clusterFile;
        var commands = new ControlCommands(node, events, () => clusterFile.ReportedConfiguration, ParseChange);
        node.Clients.WriteCib = options.WriteCib;
        node.Clients.WriteConfiguredCib = options.WriteConfiguredCib;
        using var control = new ControlServer(
            nodeOptions.Socket, node, commands, CreateAccessRules(settings.Access, log),
            why => log.Warning("clients", why));
        SubscribeToEvents(node, events, clusterFile, log);
        WatchFenceAgents(node, clusterFile, unfencing, log);
        FollowAccessRules(clusterFile, control, log);
        PersistHandedOverRevision(file, revision, clusterFile, events);

        StartNode(node, clusterFile, configuration, dataDirectory, log);
        var incarnationEnd = await _ended.Task.ConfigureAwait(false);
        signals.SetHandler(handler: null);
        var end = await FinishFileWritesAsync(incarnationEnd, clusterFile, log).ConfigureAwait(false);
        if (_departure is { } departure) await FinishLeavingAsync(departure, node, control).ConfigureAwait(false);
        return end with { AwaitedReserve = _departure is { AwaitsSpace: true } ? node.Reserve : null };
    }

    /// <summary>
    /// Marks the fence devices that cut only storage, and so need unfencing. Each device's agent declares that, and
    /// <see cref="UnfencingAgents"/> remembers on disk what the agents have declared before.
    /// </summary>
    private async Task<ClusterConfiguration> MarkUnfencingDevicesAsync(
        ClusterConfiguration configuration, UnfencingAgents unfencing)
    {
        using var devices = new FenceBench(configuration, options.FenceAgentFolder);
        return await devices.ApplyDeviceScopesAsync(unfencing.Read()).ConfigureAwait(false);
    }

    /// <summary>Applies the access rules of each newly installed file to the control socket.</summary>
    private static void FollowAccessRules(ClusterFilePort clusterFile, ControlServer control, NodeLog log)
    {
        clusterFile.Installed += access =>
        {
            if (control.ApplyAccess(CreateAccessRules(access, log)) is { } why) log.Error("config", why);
        };
    }

    /// <summary>Writes the revision that the previous incarnation handed over, which may not be on disk yet.</summary>
    private void PersistHandedOverRevision(
        byte[] file, AgreedText? revision, ClusterFilePort clusterFile, NodeEvents events)
    {
        // An empty Text means that the file was edited by hand, and so is not a revision.
        if (revision is { Text: not "" })
        {
            clusterFile.Persist(new NextConfiguration(file, revision), PreviousEnd.IsUnwritten);
            // Members apply a revision one after the other, so do not log that their configurations differ for a while.
            events.ExpectDifferences();
        }
    }

    /// <summary>Starts the node and its background checks, and reports to the log and systemd that it runs.</summary>
    private void StartNode(
        RealNode node, ClusterFilePort clusterFile, ClusterConfiguration configuration, DataDirectory dataDirectory,
        NodeLog log)
    {
        node.Start();
        _ = clusterFile.FollowHostNamesAsync();
        _ = Task.Run(clusterFile.WatchFileAsync);
        signals.SetHandler(count => OnStopSignal(count, log, node));
        var name = configuration.NameOf(node.Self);
        var ownAddresses = string.Join(" and ", configuration.Nodes[node.Self.Index].Addresses);
        log.Notice("start",
            $"node {name} of cluster {configuration.Name} at {ownAddresses}, data in {dataDirectory.Location}");
        SystemdNotifier.NotifyReady($"node {name} of cluster {configuration.Name}");
        LogAgentProblems(node, log);
    }

    /// <summary>
    /// Waits for pending file writes, and returns how the incarnation ends. If a write hangs, the process exits instead
    /// of restarting the node, because that write could land in the next incarnation's files.
    /// </summary>
    private async Task<IncarnationEnd> FinishFileWritesAsync(
        IncarnationEnd? end, ClusterFilePort clusterFile, NodeLog log)
    {
        var stopped = clusterFile.StopAsync();
        await stopped.WaitAsync(WriteTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (stopped.IsCompleted)
            return end ?? new IncarnationEnd(
                Code: 0, clusterFile.Running, _incarnationKnownToPeers) { IsUnwritten = clusterFile.IsUnwritten };
        log.Error("end", $"{options.ConfigPath} or its key has not answered within {WriteTimeout.TotalSeconds} s");
        // Keep the exit code if the process was to end anyway.
        if (end is { Next: null } exit) return exit;
        return new IncarnationEnd(NodeExitCode.Store, Next: null);
    }

    /// <summary>
    /// Returns the revision that the file comes from. For a file that was edited by hand after a revision, the result
    /// has that revision's number, an empty text, and a hash of the votes that the revision had before the edit.
    /// </summary>
    private AgreedText DetermineRevision(byte[] file, ConfigurationFiles files)
    {
        var revision = files.FindRevision(file);
        var wasEdited = revision is { Number: > 0, Text: "" };
        if (!wasEdited || files.Committed is not { } committed) return revision;
        if (parseFile(committed.File, options.ConfigPath).Cluster is not { } cluster) return revision;
        return revision with { VotesBeforeEdit = VoteChange.HashOf(cluster) };
    }

    private RealNodeOptions CreateNodeOptions(
        string name, DataDirectory dataDirectory, EndPoints endPoints, ClusterKey key) =>
        new(dataDirectory.Location, endPoints, key)
        {
            Socket = options.ControlSocket ?? Path.Combine(ClientFrames.SocketFolder, name + ".sock"),
            AgentRoot = options.AgentRoot,
            FenceAgentFolder = options.FenceAgentFolder,
            AdoptsOrphans = Environment.ProcessId == 1,
            ProtocolLevels = LevelRange.Ours with { Newest = options.MaxProtocolLevel },
            Evidence = new RevisionFile(options.ConfigPath).Evidence,
            IncarnationKnownToPeers = PreviousEnd.IncarnationKnownToPeers,
            DiskProgram = DiskProcess.Program,
            Guard = Guard,
        };

    private static PeerAccess CreateAccessRules(AccessOptions access, NodeLog log) =>
        new(access, fault => log.Error("config", fault));

    private void LogStart(RealNode node, NodeLog log)
    {
        foreach (var line in node.Migration.Report) log.Notice("store", line);
        if (node.TornBytes > 0) log.Notice("store", $"cut {node.TornBytes} bytes of a write that a crash had torn");
        if (node.KilledLeftoverAgents > 0)
            log.Notice(
                "start", $"killed {node.KilledLeftoverAgents} agents that the last process of this node left running");
        var level = options.MaxProtocolLevel;
        if (level < ProtocolLevel.Newest)
            log.Notice("start", $"--max-protocol-level limits this node to level {level}; omit it for a newer level");
    }

    /// <summary>
    /// Subscribes to the events that end this incarnation. It also tells the node how to date a revision, starts
    /// watching the secret files, and checks the agents after each new revision.
    /// </summary>
    private void SubscribeToEvents(RealNode node, NodeEvents events, ClusterFilePort clusterFile, NodeLog log)
    {
        events.Left += departure =>
        {
            _departure = departure;
            _ended.TrySetResult(departure.Restarts ? null : new IncarnationEnd(NodeExitCode.Left, Next: null));
        };
        events.IncarnationEnded += reason =>
        {
            if (reason is IncarnationRefused refused)
                _incarnationKnownToPeers = Math.Max(_incarnationKnownToPeers, refused.Last);
            if (reason is UnfencingLearned learned) UnfencingAgents.Learn(learned.Agent);
            _ended.TrySetResult(null);
        };

        // A file that was written by hand has no revision header. Its author is unknown, and its time is its last edit.
        var editedAt = new DateTimeOffset(File.GetLastWriteTimeUtc(options.ConfigPath)).ToUnixTimeSeconds();
        node.LastChange = revision => ConfigurationChange.ParseHeader(revision.Text) is var (at, by)
            ? (at.ToUnixTimeSeconds(), by)
            : (Math.Max(0, editedAt), "");
        _ = Task.Run(() => WatchSecretsAsync(node, log));
        clusterFile.Installed += _ => LogAgentProblems(node, log);
        clusterFile.RestartRequested += next => _ended.TrySetResult(new IncarnationEnd(Code: 0, next));
        node.Ended += (why, reason) =>
        {
            log.Error("end", reason);
            EndProcess(why == NodeEndReason.Bug ? NodeExitCode.Bug : NodeExitCode.Store);
        };
    }

    /// <summary>
    /// Saves which fence agents need unfencing, now and after each revision. It also keeps asking the agents, and
    /// restarts the node if one turns out to need unfencing after all.
    /// </summary>
    private void WatchFenceAgents(RealNode node, ClusterFilePort clusterFile, UnfencingAgents unfencing, NodeLog log)
    {
        SaveUnfencingAgents(node.Configuration);
        clusterFile.Installed += _ => SaveUnfencingAgents(clusterFile.Cluster);
        _ = Task.Run(async () =>
        {
            for (var retries = 0L; ; retries++)
            {
                var pause = Task.Delay(AgentScopes.GetRetryDelay(clusterFile.Cluster, retries));
                if (await Task.WhenAny(_ended.Task, pause).ConfigureAwait(false) != pause) return;
                if (await node.FindMisclassifiedDeviceAsync().ConfigureAwait(false) is not { } device) continue;
                log.Notice("agents", $"the agent of {device.Id} now asks for unfencing, so this node starts again");
                _ended.TrySetResult(null);
            }
        });

        void SaveUnfencingAgents(ClusterConfiguration running)
        {
            using var loan = node.Reserve.LendForConfigurationFiles();
            if (unfencing.Save(running) is { } why) log.Error("agents", why);
        }
    }

    private void LogAgentProblems(RealNode node, NodeLog log)
    {
        foreach (var missing in node.MissingAgents) log.Error("agents", missing);
        _ = Task.Run(() => CheckParametersAsync(node, log));
    }

    /// <summary>
    /// Checks the secrets periodically, because files change without the node's knowledge, and a warning must clear
    /// once its advice has been followed.
    /// </summary>
    private async Task WatchSecretsAsync(RealNode node, NodeLog log)
    {
        while (!_ended.Task.IsCompleted)
        {
            var found = SecretCheck.Run(node.Configuration, options.ConfigPath);
            foreach (var fault in found.Unusable.Except(node.Secrets.Unusable)) log.Error("agents", fault);
            foreach (var fault in found.Exposed.Except(node.Secrets.Exposed)) log.Warning("config", fault);
            node.Secrets = found;
            await Task.Delay(SecretCheckInterval).ConfigureAwait(false);
        }
    }

    private async Task CheckParametersAsync(RealNode node, NodeLog log)
    {
        var warnings = new List<string>();
        var faults = await node.CheckParametersAsync(warnings.Add).ConfigureAwait(false);
        if (_ended.Task.IsCompleted) return;
        foreach (var warning in warnings) log.Notice("agents", warning);
        foreach (var fault in faults) log.Warning("agents", fault);
    }

    private static async Task FinishLeavingAsync(Departing departure, RealNode node, ControlServer control)
    {
        // If nothing runs here any more, the next incarnation must not inherit what this one knew about resources.
        if (departure.EndsBoot) node.ForgetBoot();

        // Give the node's last messages a moment to reach the network.
        await Task.Delay(LastMessagesDelay).ConfigureAwait(false);

        // The leave command may have come from a client of this node. On a busy machine its answer takes longer to
        // send.
        await control.WaitForAnswersAsync().ConfigureAwait(false);
    }

    private ClusterConfiguration? ParseChange(string text) =>
        ConfigurationChange.Parse(text) is { } change ? parseFile(change.File, "").Cluster : null;

    private void EndProcess(int code) => _ended.TrySetResult(new IncarnationEnd(code, Next: null));

    /// <summary>The first signal starts a clean stop, and a further one ends the node at once.</summary>
    private void OnStopSignal(int count, NodeLog log, RealNode node)
    {
        if (count == 1) StopCleanly(log, node);
        else StopImmediately(log);
    }

    private void StopCleanly(NodeLog log, RealNode node)
    {
        log.Notice("stop", "asked to stop: moving managed resources away and leaving the cluster");
        SystemdNotifier.NotifyStopping();
        // No client can veto a forced leave. It is queued like a client's request, so that it cannot overtake a request
        // that a client has sent earlier, such as the release of a lock.
        var leave = new OperatorCommand(OperatorAction.Leave, node.Self, Resource: 0);
        node.Pump.PostClientRequest(leave with { IsForced = true, Patience = options.StopTimeout });
        _ = Task.Delay(options.StopTimeout).ContinueWith(
            _ =>
            {
                log.Error("stop", $"could not leave within {options.StopTimeout.TotalSeconds} s");
                EndProcess(NodeExitCode.NotLeft);
            },
            TaskScheduler.Default);
    }

    private void StopImmediately(NodeLog log)
    {
        log.Error("stop", "asked to stop again: ending at once; the others will fence this node");
        EndProcess(NodeExitCode.NotLeft);
    }
}
