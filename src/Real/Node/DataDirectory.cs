namespace Ocf.Real;

/// <summary>
/// The node's data directory, locked while this process runs, so that a second process started by mistake cannot act as
/// the same node. The kernel releases the lock however the process ends.
/// </summary>
internal sealed class DataDirectory : IDisposable
{
    // The error numbers EIO, ENOSPC, EROFS and EDQUOT, which .NET reports as the HResult.
    private const int InputOutputError = 5;
    private const int NoSpace = 28;
    private const int ReadOnlyFileSystem = 30;
    private const int QuotaExceeded = 122;

    // The directories that stay locked until the process ends, by path.
    private static readonly Dictionary<string, DataDirectory> LockedDirectories = [];

    private readonly FileStream _lock;

    /// <param name="owner">The kind of daemon that uses the directory, for error messages.</param>
    public DataDirectory(string path, string owner = "node")
    {
        Location = path;
        var lockFile = Path.Combine(path, "lock");
        if (File.Exists(path)) throw new ConfigurationFault($"{path}: this is a file; the {owner} needs a directory");
        try
        {
            DurableFile.CreateDirectory(path);
            if (!OperatingSystem.IsWindows())
                File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
            _lock = new FileStream(lockFile, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, 0);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // A disk may recover, so report it as a StoreFault. After a ConfigurationFault, systemd does not restart.
            if (fault is IOException { HResult: InputOutputError or NoSpace or ReadOnlyFileSystem or QuotaExceeded })
                throw new StoreFault($"{path}: cannot be written ({fault.Message}); fix its disk, or free some space");
            throw new ConfigurationFault($"{path}: {ExplainLockFailure(lockFile, owner, fault) ?? fault.Message}");
        }

        try
        {
            // Overwrite in place, because on a full disk a freed block might not be allocated again.
            _lock.Write(System.Text.Encoding.ASCII.GetBytes($"{Environment.ProcessId}\n"));
            _lock.SetLength(_lock.Position);
            _lock.Flush();
        }
        catch (IOException fault)
        {
            _lock.Dispose();
            throw new StoreFault($"{path}: cannot be written ({fault.Message}); free some space, then start again");
        }
    }

    public string Location { get; }

    public static string DefaultPathOf(string cluster, string node) => $"/var/lib/ocf/{cluster}/{node}";

    /// <summary>
    /// Locks a directory until the process ends. A thread that hangs in a write may outlast every incarnation, and the
    /// kernel releases the lock only after the last thread has ended.
    /// </summary>
    public static DataDirectory LockUntilExit(string path)
    {
        lock (LockedDirectories)
        {
            if (LockedDirectories.TryGetValue(path, out var existing)) return existing;
            var directory = new DataDirectory(path);
            LockedDirectories[path] = directory;
            return directory;
        }
    }

    public void Dispose() => _lock.Dispose();

    /// <summary>Explains why the lock file could not be opened; null if the cause is not known.</summary>
    private static string? ExplainLockFailure(string lockFile, string owner, Exception fault)
    {
        if (Directory.Exists(lockFile)) return $"{lockFile} is a folder; move it away";
        if (!File.Exists(lockFile) || fault is not IOException) return null;
        return $"another process runs this {owner} already (its id is in {lockFile}); stop that first";
    }
}
