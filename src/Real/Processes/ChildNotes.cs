using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// Marks the programs that a node starts, so that its next incarnation can find and kill them. A node process that is
/// killed leaves its agents running, and a <c>start</c> that finished after the next incarnation's probe would run a
/// second copy of the resource. So the next incarnation kills the marked programs before it probes anything.
/// </summary>
/// <remarks>
/// The mark, called a note, is the variable <c>OCF_RUNNER="DIRECTORY-ID PID START-TIME"</c> in the child's environment.
/// It is not a file, so a full disk cannot make an action fail. A service that the child starts inherits the variable,
/// but does not match it, because the service has another process id.
/// </remarks>
internal sealed partial class ChildNotes(string dataDirectory)
{
    // Appends the process id and start time (fields 1 and 22 of /proc/self/stat) to the variable. Uses only shell
    // built-ins, so that no other process exists before the note is complete.
    private const string Script = """
        ocf_note() { OCF_RUNNER="$OCF_RUNNER $1 ${22}"; }
        read -r ocf_stat < /proc/self/stat && ocf_note $ocf_stat || exit 1
        """;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The note of a child that has not yet executed its program. It lacks the process id and start time.
    /// </summary>
    private readonly string _note = $"OCF_RUNNER={GetDirectoryId(dataDirectory)}";

    /// <summary>Returns the specification with a prologue that marks the child before the program runs.</summary>
    public ChildSpec WithNote(ChildSpec spec) =>
        Prologue.Prepend(spec, Script) with { Environment = [.. spec.Environment, _note] };

    /// <summary>
    /// Kills each session whose marked leader still runs, and waits until it is gone. If the leader has exited, the
    /// action is complete, and any remaining process is the service itself, which must stay.
    /// </summary>
    /// <returns>The number of sessions killed.</returns>
    public int KillLeftovers()
    {
        // Read with a timeout: the environment of an unrelated process that hangs on a lost file system may block
        // forever.
        // A session's leader is the process whose id is the session's id.
        var leaders = ProcessEntry.ListAll().FindAll(each => each.Id == each.Session);
        var reads = leaders.ConvertAll(each => Task.Run(() => HasNote(each) ? each : null));
        Task.WhenAll(reads).Wait(Timeout);
        var markedLeaders =
            reads.Where(each => each.IsCompleted).Select(each => each.Result).Concat(ReadLegacyNoteFiles());
        var killedCount = 0;
        foreach (var leader in markedLeaders.OfType<ProcessEntry>())
            if (KillSession(leader))
                killedCount++;
        return killedCount;
    }

    /// <summary>Whether the environment of a process has a note that identifies this very process.</summary>
    private bool HasNote(ProcessEntry process)
    {
        try
        {
            return File.ReadAllText($"/proc/{process.Id}/environ").Split('\0')
                .Any(each => each == _note || each == $"{_note} {process.Id} {process.Start}");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>
    /// Reads the notes of releases up to 0.2.0, which were files named after the boot id, with the child's line from
    /// /proc.
    /// </summary>
    private List<ProcessEntry?> ReadLegacyNoteFiles()
    {
        var folder = Path.Combine(dataDirectory, "running");
        if (!Directory.Exists(folder)) return [];
        var boot = BootId.Read();
        return [.. Directory.GetFiles(folder, $"{boot}.*").Select(File.ReadAllText).Select(ProcessEntry.Parse)];
    }

    /// <summary>Kills every process of a session and waits. Returns false if its leader had already exited.</summary>
    private static bool KillSession(ProcessEntry leader)
    {
        if (!IsAlive(leader)) return false;

        // Stop the leader so that it starts nothing more. Kill it last, because while it exists its id cannot be
        // reused.
        _ = Libc.Signal(leader.Id, Libc.Stop);
        var deadline = Environment.TickCount64 + Timeout.TotalMilliseconds;
        while (IsAlive(leader))
        {
            var others = ProcessEntry.ListAll().Where(each => each.Session == leader.Id && each.Id != leader.Id);
            ProcessEntry.Signal(others.DefaultIfEmpty(leader).Select(each => each.Id), ProcessEntry.Kill);
            if (Environment.TickCount64 > deadline)
                throw new StoreFault($"process {leader.Id}, an agent of the previous incarnation, cannot be killed");
            Thread.Sleep(1);
        }

        return true;
    }

    private static bool IsAlive(ProcessEntry process) => ProcessEntry.Find(process.Id)?.Start == process.Start;

    /// <summary>
    /// Identifies a directory by device and inode. A path would not do: a directory can have many paths, and one path
    /// can mean different directories in two containers.
    /// </summary>
    private static string GetDirectoryId(string directory)
    {
        const int currentDirectory = -100; // AT_FDCWD
        const uint inodeField = 0x100; // STATX_INO
        // struct statx, read as 64-bit words. Word 17 holds stx_dev_major and stx_dev_minor, and word 4 is stx_ino.
        Span<ulong> status = stackalloc ulong[32];
        var fullPath = Directory.CreateDirectory(directory).FullName;
        if (Statx(currentDirectory, fullPath, flags: 0, inodeField, status) != 0)
            throw new IOException($"{directory}: {Marshal.GetLastPInvokeErrorMessage()}");
        return $"{status[17]:x}.{status[4]:x}";
    }

    [LibraryImport("libc", EntryPoint = "statx", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Statx(int folder, string path, int flags, uint wanted, Span<ulong> status);
}
