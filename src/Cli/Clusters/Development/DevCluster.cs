using System.Diagnostics;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>Creates a development cluster of real nodes on the loopback interface, and runs it until Ctrl-C.</summary>
/// <remarks>
/// A "machine" is a child process that stands in for one computer: it starts and kills its node when files in its
/// <see cref="MachineFolder"/> request that, and may run the node's web monitor too. The file <c>on</c> requests
/// power-on, and the machine deletes it once it has handled it.
/// </remarks>
internal sealed class DevCluster(string folder, int nodeCount, bool hasMonitors, Terminal terminal)
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private static readonly TimeSpan MonitorTimeout = TimeSpan.FromMinutes(2);

    private readonly MachineFolder[] _machines =
        [.. Enumerable.Range(1, nodeCount).Select(number => new MachineFolder(folder, $"n{number}"))];

    /// <summary>The process of each started machine with its standard input, in the order of the machines.</summary>
    private readonly List<(ChildProcess Process, Stream Input)> _processes = [];

    /// <summary>The symbolic link through which clients reach the socket of a running node.</summary>
    private string SocketLink => Client.NodeSocket.GetLinkPath(folder);

    /// <summary>
    /// Acquires the cluster's lock file in shared mode. All processes of the cluster hold it, so it is free only after
    /// the last has exited.
    /// </summary>
    public static FileStream LockShared(string folder) =>
        new(folder + ".lock", FileMode.OpenOrCreate, FileAccess.Read, FileShare.Read);

    public async Task<int> RunAsync(int firstPort, int tokenSeconds)
    {
        using var signals = new EndSignals();
        CreateFiles(firstPort, tokenSeconds);
        using var sharedLock = LockShared(folder);
        try
        {
            foreach (var machine in _machines) Start(machine);
            while (!await IsFormedAsync(signals.Token)) await WaitAndCheckMachinesAsync(signals.Token);
            UpdateSocketLink();
            var clock = Stopwatch.StartNew();
            while (_machines.Any(IsMonitorStarting) && clock.Elapsed < MonitorTimeout)
                await WaitAndCheckMachinesAsync(signals.Token);
            PrintReadyMessage(firstPort);

            // Only cancellation or the death of a machine's process ends this loop.
            while (true)
            {
                await WaitAndCheckMachinesAsync(signals.Token);
                UpdateSocketLink();
            }
        }
        catch (OperationCanceledException)
        {
            return ExitCode.Success;
        }
        finally
        {
            // A machine's process shuts down when its standard input is closed.
            foreach (var (_, input) in _processes) await input.DisposeAsync();
            foreach (var (process, _) in _processes) await process.WaitAsync(CancellationToken.None);
            File.Delete(SocketLink);
        }
    }

    /// <summary>Recreates the cluster's folder with a key, the fence agent and each machine's cluster file.</summary>
    private void CreateFiles(int firstPort, int tokenSeconds)
    {
        if (OperatingSystem.IsWindows()) throw new PlatformNotSupportedException();
        Directory.CreateDirectory(folder);
        using var exclusiveLock = LockExclusively();
        Directory.Delete(folder, recursive: true);
        Directory.CreateDirectory(folder, OwnerOnly);
        ClusterKey.Create(Path.Combine(folder, "cluster.key"));
        var agent = Path.Combine(folder, "fence_dev");
        using (var script = typeof(DevCluster).Assembly.GetManifestResourceStream("fence_dev"))
        using (var file = File.Create(agent))
            script?.CopyTo(file);
        File.SetUnixFileMode(agent, OwnerOnly);
        var nodes = _machines.Select((each, i) => $"  {each.Name}: {{address: 127.0.0.1, port: {firstPort + i}}}");
        // Two nodes need two-node quorum, and a fencing delay so that they do not power each other off at once.
        var quorum = nodeCount == 2 ? "\nquorum: {two-node: true}" : "";
        var delay = nodeCount == 2 ? ", delay: {n2: 2s}" : "";
        var text = $$"""
            name: dev
            key-file: ../cluster.key
            nodes:
            {{string.Join('\n', nodes)}}{{quorum}}
            timing: {token: {{tokenSeconds}}s}
            properties: {dc-deadtime: 2m}
            fencing:
              - {id: power, agent: fence_dev, action: reboot{{delay}}}

            """;
        foreach (var machine in _machines)
        {
            Directory.CreateDirectory(machine.PathOf(""));
            File.WriteAllText(machine.Config, text);
            File.WriteAllText(machine.PathOf("on"), ""); // Requests power-on.
        }
    }

    private FileStream LockExclusively()
    {
        try
        {
            return new FileStream(folder + ".lock", FileMode.OpenOrCreate, FileAccess.Read, FileShare.None);
        }
        catch (IOException exception) when (exception.HResult == Libc.TryAgain)
        {
            throw new CommandFailure(
                ExitCode.Exists,
                $"a development cluster runs in {folder}; end it, or give this one another XDG_STATE_HOME and --port");
        }
    }

    private void Start(MachineFolder machine)
    {
        string[] command = [.. ProcessImage.SelfCommand, "cluster", "dev", "--machine", machine.Name];
        if (!hasMonitors) command = [.. command, "--no-monitor"];
        _processes.Add((ChildProcess.StartWithInput(Launch.ForCommand(command), out var input), input));
    }

    /// <summary>Waits for one poll interval, and fails if a machine's process has exited.</summary>
    private async Task WaitAndCheckMachinesAsync(CancellationToken stop)
    {
        await Task.Delay(MachineFolder.PollInterval, stop);
        var exitedIndex = _processes.FindIndex(each => each.Process.HasExited);
        if (exitedIndex >= 0)
            throw new CommandFailure(
                ExitCode.Unavailable, $"the process of machine {_machines[exitedIndex].Name} has ended");
    }

    /// <summary>Whether all nodes are members of a quorate view. Throws if a node has failed to start.</summary>
    private async Task<bool> IsFormedAsync(CancellationToken stop)
    {
        // A machine has failed if it has handled its power-on request, but its node is not running.
        var failed = Array.Find(_machines, each => !File.Exists(each.PathOf("on")) && !File.Exists(each.PidFile));
        if (failed is not null)
        {
            var lastLogLine = File.ReadLines(failed.Log).LastOrDefault("");
            var remedy = lastLogLine.Contains("cannot listen") ? "\nChoose other ports with --port." : "";
            throw new CommandFailure(ExitCode.Unavailable, $"{failed.Name} does not start: {lastLogLine}{remedy}");
        }

        try
        {
            if (!File.Exists(_machines[^1].Socket)) return false;
            var status = await LocalNode.StatusAsync(_machines[^1].Socket, stop);
            return status is { IsQuorate: true, IsComplete: true } && status.Nodes.All(node => node.IsMember);
        }
        catch (CommandFailure)
        {
            return false;
        }
    }

    private static bool IsMonitorStarting(MachineFolder machine) =>
        File.Exists(machine.MonitorPidFile) && machine.MonitorAddress is null;

    /// <summary>
    /// Points the clients' socket link at a running node, and leaves it there while that node runs. The last node is
    /// preferred, because users tend to fence the first.
    /// </summary>
    private void UpdateSocketLink()
    {
        var target = new FileInfo(SocketLink).LinkTarget;
        if (Array.Exists(_machines, each => each.Socket == target && File.Exists(each.PidFile))) return;
        if (Array.FindLast(_machines, each => File.Exists(each.Socket)) is not { } running) return;
        File.Delete(SocketLink);
        File.CreateSymbolicLink(SocketLink, running.Socket);
    }

    private void PrintReadyMessage(int firstPort)
    {
        terminal.Output.WriteLine(
            $"cluster dev is ready: {HumanFormat.Count(nodeCount, "node")} on 127.0.0.1 from port {firstPort}, logs in "
            + $"{folder}/NODE/log");
        foreach (var machine in Enumerable.Reverse(hasMonitors ? _machines : []))
            terminal.Output.WriteLine(machine.MonitorAddress is { } address
                ? $"Live page of {machine.Name}: http://{address}/"
                : $"{machine.Name} runs without a monitor; see {machine.MonitorLog}");
        terminal.Output.WriteLine("In another terminal try:");
        if (LocalNode.ResolveSocketPath(socket: null) != SocketLink)
            terminal.Output.WriteLine($"  export OCF_SOCKET='{SocketLink}'");
        var hasAgents = File.Exists(Path.Combine(AgentHost.StandardRoot, "resource.d/heartbeat/Dummy"));
        terminal.Output.WriteLine($"""
              ocf resource create web ocf:heartbeat:Dummy{(hasAgents ? "" : "   # after installing resource-agents")}
              ocf cluster dev power n1 off
              ocf status --watch
            Ctrl-C ends the cluster. The next one begins empty.
            """);
    }
}
