namespace Ocf.Real;

/// <summary>A control group of version 2. A process that leaves its session is still in its control group.</summary>
internal sealed record Cgroup(string Folder)
{
    /// <summary>The mount point of the cgroup2 file system, or null if it is not mounted.</summary>
    private static readonly string? MountPoint = File.ReadLines("/proc/self/mounts").Select(line => line.Split(' '))
        .FirstOrDefault(fields => fields is [_, _, "cgroup2", ..])?[1];

    /// <summary>The group of this process; null if the machine has none.</summary>
    public static Cgroup? Current { get; } = FindCurrent();

    /// <summary>A group as <c>/proc/PID/cgroup</c> names it; null if the machine has none.</summary>
    public static Cgroup? FromName(string name) => MountPoint is null ? null : new Cgroup(MountPoint + name);

    public Cgroup GetChild(string name) => new(Path.Combine(Folder, name));

    /// <summary>
    /// Creates the group. Returns false if that is not permitted, or if the kernel cannot kill a group (before Linux
    /// 5.14).
    /// </summary>
    public bool TryCreate() =>
        TryFileOperation(() => Directory.CreateDirectory(Folder)) && File.Exists($"{Folder}/cgroup.kill");

    /// <summary>Removes this group and those below it, as far as they are empty. True if nothing is left.</summary>
    public bool TryRemove()
    {
        if (!Directory.Exists(Folder)) return true;
        return TryFileOperation(() =>
        {
            foreach (var childFolder in Directory.GetDirectories(Folder)) new Cgroup(childFolder).TryRemove();
            Directory.Delete(Folder);
        });
    }

    /// <summary>
    /// Kills all processes in this group and below it. Returns false if any remains after the grace period.
    /// </summary>
    public async Task<bool> KillAsync()
    {
        TryFileOperation(() => File.AppendAllText($"{Folder}/cgroup.kill", "1"));
        var deadline = Environment.TickCount64 + RunningChild.Grace.TotalMilliseconds;
        while (!TryRemove() && Environment.TickCount64 < deadline) await Task.Delay(1).ConfigureAwait(false);
        return TryRemove();
    }

    private static Cgroup? FindCurrent()
    {
        const string groups = "/proc/self/cgroup";
        if (MountPoint is null) return null;
        // The line for version 2 reads "0::/path/of/the/group".
        var groupLine = File.ReadLines(groups).FirstOrDefault(line => line.StartsWith("0::", StringComparison.Ordinal));
        var folder = MountPoint + groupLine?[3..];
        return File.Exists($"{folder}/cgroup.procs") ? new Cgroup(folder) : null;
    }

    private static bool TryFileOperation(Action change)
    {
        try
        {
            change();
            return true;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
