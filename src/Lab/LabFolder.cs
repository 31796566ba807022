namespace Ocf.Lab;

/// <summary>
/// The folder with the files of one lab. A running lab holds a file lock in it. A killed lab holds none, so the next
/// run knows which folders it may remove. Everything else (processes, links, mounts) lives in namespaces, and the
/// kernel removes it when the lab's process ends.
/// </summary>
public sealed class LabFolder : IDisposable
{
    /// <summary>
    /// The parent of all labs' folders. It is not in a memory file system, so that the nodes' fsyncs are real.
    /// </summary>
    public const string Root = "/var/tmp/ocf-lab";

    private const int MaxAttempts = 10;

    private static int _createdCount;

    private readonly FileStream _lock;

    private LabFolder(string location, FileStream lockFile)
    {
        Location = location;
        _lock = lockFile;
    }

    public string Location { get; }

    public static LabFolder Create()
    {
        var number = Interlocked.Increment(ref _createdCount);
        var location = Path.Combine(Root, $"{DateTimeOffset.UtcNow:yyyyMMddTHHmmss}.{number}-{Environment.ProcessId}");

        // Retry, because another run's cleanup may mistake the folder for a dead lab's before it is locked.
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            Directory.CreateDirectory(location);
            if (TryLock(location) is not { } lockFile) continue;
            // If the lock file is gone, another run has removed the folder just before this one got the lock.
            if (File.Exists(LockPathIn(location))) return new LabFolder(location, lockFile);
            lockFile.Dispose();
        }

        throw new IOException($"{location}: cannot lock it");
    }

    /// <summary>Removes the folders that killed labs have left behind. Returns their number.</summary>
    public static int Clean()
    {
        if (!Directory.Exists(Root)) return 0;
        var removed = 0;
        foreach (var location in Directory.GetDirectories(Root))
        {
            using var lockFile = TryLock(location);
            if (lockFile is null) continue;
            Remove(location);
            removed++;
        }

        RemoveRootIfEmpty();
        return removed;
    }

    /// <summary>
    /// Copies the logs, the configuration and the log of agent actions to a folder. The key is never copied.
    /// </summary>
    public void CopyLogs(string target)
    {
        foreach (var file in Directory.GetFiles(Location, "*", SearchOption.AllDirectories))
        {
            // The file named "witness" is the log of agent actions.
            if (Path.GetFileName(file) is not ("log" or "witness" or "cluster.yaml" or "cib.xml")) continue;
            var copy = Path.Combine(target, Path.GetRelativePath(Location, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy) ?? target);
            File.Copy(file, copy, overwrite: true);
        }
    }

    public void Dispose()
    {
        Remove(Location);
        _lock.Dispose();
        RemoveRootIfEmpty();
    }

    private static string LockPathIn(string location) => Path.Combine(location, "lock");

    /// <summary>
    /// Removes a lab's folder. The lock file goes last, so that no other process starts to remove the folder too.
    /// </summary>
    private static void Remove(string location)
    {
        foreach (var folder in Directory.GetDirectories(location)) DeleteWithRetries(folder);
        foreach (var file in Directory.GetFiles(location).Where(file => file != LockPathIn(location)))
            File.Delete(file);
        try
        {
            Directory.Delete(location, recursive: true);
        }
        catch (IOException)
        {
            // Another run has just seen the folder without its lock, and is removing it.
        }
    }

    /// <summary>
    /// Deletes a folder, with retries. The nodes of an interrupted lab die a moment after it, and may create files
    /// until then.
    /// </summary>
    private static void DeleteWithRetries(string folder, int attempt = 1)
    {
        try
        {
            Directory.Delete(folder, recursive: true);
        }
        catch (IOException) when (attempt < MaxAttempts)
        {
            Thread.Sleep(100 * attempt);
            DeleteWithRetries(folder, attempt + 1);
        }
    }

    private static FileStream? TryLock(string location)
    {
        try
        {
            return new FileStream(LockPathIn(location), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException)
        {
            return null;
        }
    }

    private static void RemoveRootIfEmpty()
    {
        try
        {
            Directory.Delete(Root);
        }
        catch (IOException)
        {
            // Another lab still has its folder here.
        }
    }
}
