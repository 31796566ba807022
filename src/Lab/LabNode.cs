using System.Diagnostics;
using System.Globalization;
using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Lab;

/// <summary>
/// One machine of the lab: a process namespace with its own network, mounts, host name and an empty <c>/run</c>. Its
/// process 1 represents the power supply. Killing that process cuts the power, because the kernel then kills everything
/// in the namespace at once.
/// </summary>
/// <param name="plug">Connects the machine to the network, given the id of its process 1.</param>
internal sealed class LabNode(
    NodeId id, string name, LabShell shell, Action<NodeId, int> plug, string folder, LabProgram installed)
{
    /// <summary>Where the machine finds <see cref="SharedFolder"/>.</summary>
    public const string SharedInside = "/run/lab";

    private static readonly TimeSpan BootTimeout = TimeSpan.FromSeconds(20);

    // Guards the incarnation and the exit code against OnDaemonEnded, which runs on another thread.
    private readonly object _gate = new();

    // Set when the machine's unshare process has ended, and with it all processes of the machine.
    private ManualResetEventSlim _poweredOff = new(true);

    /// <summary>The process id of the nsenter that is the daemon's parent, or 0 if it is not known yet.</summary>
    private int _nsenterProcessId;

    private int _incarnation;

    public NodeId Id { get; } = id;

    public string Name { get; } = name;

    public string ControlSocket => Path.Combine(folder, "control.sock");

    public string LogFile => Path.Combine(folder, "log");

    /// <summary>How many levels of the daemon's child processes count as part of it, and get its signals.</summary>
    public int DaemonDepth { get; init; }

    /// <summary>The data directory of the node.</summary>
    public string DataDirectory => Path.Combine(folder, "data");

    /// <summary>A folder that the lab fills for this machine only, even while the machine has no power.</summary>
    public string SharedFolder => Path.Combine(folder, "shared");

    /// <summary>Process 1 of the machine, as the lab sees it; 0 without power.</summary>
    public int InitProcessId { get; private set; }

    public bool HasPower => InitProcessId != 0;

    /// <summary>The process id of the daemon, or 0 if it is not running.</summary>
    public int DaemonProcessId { get; private set; }

    public bool IsPaused { get; private set; }

    /// <summary>The program that the next start of the daemon runs.</summary>
    public LabProgram Installed { get; set; } = installed;

    /// <summary>The program that the last start of the daemon ran.</summary>
    public LabProgram RunningProgram { get; private set; } = installed;

    /// <summary>
    /// How many times the daemon was started. It is used to recognise late events from an earlier incarnation.
    /// </summary>
    public int Incarnation => _incarnation;

    /// <summary>
    /// The exit code of the last incarnation's daemon, or 128 plus the signal if it was killed. It is -1 until the
    /// daemon has ended.
    /// </summary>
    public int LastExitCode { get; private set; } = -1;

    /// <summary>Called, on some thread, when the daemon is gone.</summary>
    public event Action<LabNode>? DaemonEnded;

    /// <summary>A path inside the machine, as the lab sees it.</summary>
    public string ToHostPath(string path) => $"/proc/{InitProcessId}/root{path}";

    /// <summary>
    /// The command that runs a shell script inside the machine. Without power it is <c>false</c>, which just fails.
    /// </summary>
    public string CommandToRunInside(string script) =>
        HasPower ? $"nsenter -t {InitProcessId} -a sh -ec {LabShell.Quote(script)}" : "false";

    /// <summary>Creates the machine's namespaces, waits until it has booted, and connects it to the network.</summary>
    public void PowerOn()
    {
        if (HasPower) return;
        Directory.CreateDirectory(folder);
        var poweredOff = new ManualResetEventSlim(false);
        _poweredOff = poweredOff;
        // This script is process 1. It sets the machine up, creates /run/booted, and then idles in "wait", which reaps
        // orphaned processes.
        var script = $"hostname {Name}; mount -t tmpfs tmpfs /run; mkdir -m 1755 /run/resource-agents; " +
            $"ln -s {SharedFolder} {SharedInside}; touch /run/booted; while :; do sleep 86400 & wait $!; done";
        var pidFile = Path.Combine(folder, "power");
        // The shell writes its process id to the file, and then becomes unshare, whose child is process 1.
        shell.Start(
            $"echo $$ > {pidFile}; " +
            "exec unshare --net --pid --mount --uts --ipc --fork --kill-child=SIGKILL --mount-proc " +
            $"--propagation private sh -c {LabShell.Quote(script)}",
            _ => poweredOff.Set());
        var began = Stopwatch.GetTimestamp();
        var initProcessId = FindBootedInit(ReadPidFile(pidFile));
        while (initProcessId == 0)
        {
            if (Stopwatch.GetElapsedTime(began) > BootTimeout) throw new IOException($"{Name} does not boot");
            Thread.Sleep(1);
            initProcessId = FindBootedInit(ReadPidFile(pidFile));
        }

        File.Delete(pidFile);
        plug(Id, initProcessId);
        InitProcessId = initProcessId;
    }

    /// <summary>Cuts the power. When this returns, no process of the machine runs any more.</summary>
    public void PowerOff()
    {
        if (!HasPower) return;
        _ = Libc.Signal(InitProcessId, Libc.Kill);
        ResumeNsenter();
        if (!_poweredOff.Wait(BootTimeout)) throw new IOException($"{Name} does not lose its power");
        InitProcessId = 0;
        DaemonProcessId = 0;
        IsPaused = false;
    }

    /// <summary>Starts the daemon with a shell command line, and waits until its process exists or has ended.</summary>
    public void StartDaemon(string command)
    {
        if (!HasPower || DaemonProcessId != 0) return;
        RunningProgram = Installed;
        lock (_gate)
        {
            _incarnation++;
            LastExitCode = -1;
        }

        var incarnation = _incarnation;
        var pidFile = Path.Combine(folder, $"enter-{incarnation}");
        // The shell must start no child before nsenter, because that child would be mistaken for the daemon.
        shell.Start(
            $"echo $$ > {pidFile}; " +
            $"exec nsenter -t {InitProcessId} -a -- {command} 2>> {LogFile}",
            result => OnDaemonEnded(incarnation, result));
        _nsenterProcessId = 0;
        var began = Stopwatch.GetTimestamp();
        // Find the daemon, which is nsenter's child. An exit code of zero or more means that it has already ended.
        while (DaemonProcessId == 0 && Stopwatch.GetElapsedTime(began) < BootTimeout && LastExitCode < 0)
        {
            if (_nsenterProcessId == 0) _nsenterProcessId = ReadPidFile(pidFile);
            if (_nsenterProcessId != 0) DaemonProcessId = GetChildProcesses(_nsenterProcessId).FirstOrDefault();
            if (DaemonProcessId == 0) Thread.Sleep(1);
        }

        File.Delete(pidFile);
    }

    /// <summary>Kills the daemon immediately, and leaves the machine running.</summary>
    public void KillDaemon()
    {
        if (DaemonProcessId == 0) return;
        SignalTree(DaemonProcessId, DaemonDepth, Libc.Kill);
        ResumeNsenter();
        DaemonProcessId = 0;
        IsPaused = false;
    }

    /// <summary>Moves the data away, so that a daemon that is still dying writes nothing into the new place.</summary>
    public void ReplaceDisk()
    {
        if (Directory.Exists(DataDirectory)) Directory.Move(DataDirectory, $"{DataDirectory}-until-{_incarnation}");
    }

    public void Pause()
    {
        if (DaemonProcessId == 0) return;
        SignalTree(DaemonProcessId, DaemonDepth, Libc.Stop);
        IsPaused = true;
    }

    public void Resume()
    {
        if (DaemonProcessId == 0) return;
        SignalTree(DaemonProcessId, DaemonDepth, Libc.Continue);
        ResumeNsenter();
        IsPaused = false;
    }

    private static void SignalTree(int process, int depth, int signal)
    {
        var children = depth > 0 ? GetChildProcesses(process) : [];
        _ = Libc.Signal(process, signal);
        foreach (var child in children) SignalTree(child, depth - 1, signal);
    }

    /// <summary>
    /// Resumes nsenter, which stops itself when its child is stopped. A stopped nsenter would not reap its killed
    /// child, and the namespace cannot end until it has, so a paused node could not be fenced.
    /// </summary>
    private void ResumeNsenter()
    {
        if (IsPaused && _nsenterProcessId != 0) _ = Libc.Signal(_nsenterProcessId, Libc.Continue);
    }

    private void OnDaemonEnded(int incarnation, ChildResult result)
    {
        lock (_gate)
        {
            if (incarnation != _incarnation) return;
            LastExitCode = result.End == ChildEnd.Exited ? result.Code : 128 + result.Code;
            DaemonProcessId = 0;
            IsPaused = false;
        }

        DaemonEnded?.Invoke(this);
    }

    /// <summary>
    /// Returns process 1 of the machine that this <c>unshare</c> process creates, or 0 until it has booted.
    /// </summary>
    private static int FindBootedInit(int unshare) =>
        GetChildProcesses(unshare).Find(initProcessId =>
            File.Exists($"/proc/{initProcessId}/root/run/booted") && IsInOtherMountNamespace(initProcessId));

    /// <summary>Reads a number from a file, or returns 0 until the file is completely written.</summary>
    public static int ReadPidFile(string file)
    {
        var text = File.Exists(file) ? File.ReadAllText(file) : "";
        return text.EndsWith('\n') ? int.Parse(text, CultureInfo.InvariantCulture) : 0;
    }

    private static bool IsInOtherMountNamespace(int process) =>
        new FileInfo($"/proc/{process}/ns/mnt").LinkTarget != new FileInfo("/proc/self/ns/mnt").LinkTarget;

    /// <summary>Returns the ids of a process's children.</summary>
    public static List<int> GetChildProcesses(int process)
    {
        var children = new List<int>();
        try
        {
            foreach (var thread in Directory.GetDirectories($"/proc/{process}/task"))
                foreach (var word in File.ReadAllText(thread + "/children").Split(' '))
                    if (int.TryParse(word, CultureInfo.InvariantCulture, out var child))
                        children.Add(child);
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            // The process ended while its children were being listed.
        }

        return children;
    }
}
