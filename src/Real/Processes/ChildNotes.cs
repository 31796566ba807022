using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// Notes of the programs that run for a node. A node process that is killed leaves its agents running, and a
/// <c>start</c> that ends after the next incarnation has probed would run a second copy of the resource. So the next
/// incarnation ends the noted programs before it looks at anything.
/// </summary>
/// <remarks>
/// The note is a variable in the child's own environment, so a full disk cannot fail an action. It names the data
/// directory, and the child by its id and start: a service inherits the variable, but is another process.
/// </remarks>
internal sealed partial class ChildNotes(string dataDirectory)
{
    // By the shell's own means, so that no other process is there yet.
    private const string Script = """
        ocf_note() { OCF_RUNNER="$OCF_RUNNER $1 ${22}"; }
        read -r ocf_stat < /proc/self/stat && ocf_note $ocf_stat || exit 1
        """;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>The note of a child that has not become its program yet.</summary>
    private readonly string _note = $"OCF_RUNNER={IdentityOf(dataDirectory)}";

    /// <summary>The same program, which notes itself first.</summary>
    public ChildSpec Noting(ChildSpec spec) =>
        Prologue.Before(spec, Script) with { Environment = [.. spec.Environment, _note] };

    /// <summary>
    /// Kills each session whose noted leader still runs, and waits until it is gone. Without its leader an action is
    /// over, and what it left, it left on purpose: the service itself.
    /// </summary>
    /// <returns>How many programs.</returns>
    public int EndLeft()
    {
        // The environment of a stranger that waits for a lost file system may be unreadable until repaired.
        var leaders = ProcessEntry.All().FindAll(each => each.Id == each.Session);
        var reads = leaders.ConvertAll(each => Task.Run(() => IsNoted(each) ? each : null));
        Task.WhenAll(reads).Wait(Timeout);
        var noted = reads.Where(each => each.IsCompleted).Select(each => each.Result).Concat(ReadFiles());
        return noted.OfType<ProcessEntry>().Count(EndSession);
    }

    private bool IsNoted(ProcessEntry process)
    {
        try
        {
            return File.ReadAllText($"/proc/{process.Id}/environ").Split('\0')
                .Any(each => each == _note || each == $"{_note} {process.Id} {process.Start}");
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>Up to release 0.2.0 a note was a file, named after the boot, with the child's line in /proc.</summary>
    private List<ProcessEntry?> ReadFiles()
    {
        var folder = Path.Combine(dataDirectory, "running");
        if (!Directory.Exists(folder)) return [];
        var boot = BootId.Read();
        return [.. Directory.GetFiles(folder, $"{boot}.*").Select(File.ReadAllText).Select(ProcessEntry.Parse)];
    }

    private static bool EndSession(ProcessEntry leader)
    {
        if (!IsAlive(leader)) return false;

        // Stopped, it starts no more; it dies last, for as long as it is there no other process has its number.
        _ = Libc.Signal(leader.Id, Libc.Stop);
        for (var until = Environment.TickCount64 + Timeout.TotalMilliseconds; IsAlive(leader); Thread.Sleep(1))
        {
            var others = ProcessEntry.All().Where(each => each.Session == leader.Id && each.Id != leader.Id);
            ProcessEntry.Signal(others.DefaultIfEmpty(leader).Select(each => each.Id), ProcessEntry.Kill);
            if (Environment.TickCount64 > until)
                throw new StoreFault($"process {leader.Id}, an agent of the previous incarnation, cannot be killed");
        }

        return true;
    }

    private static bool IsAlive(ProcessEntry process) => ProcessEntry.Find(process.Id)?.Start == process.Start;

    /// <summary>Device and inode: a directory has many paths, and in two containers one path is two.</summary>
    private static string IdentityOf(string directory)
    {
        const int workingFolder = -100;
        const uint inode = 0x100;
        Span<ulong> status = stackalloc ulong[32];
        return Describe(workingFolder, Directory.CreateDirectory(directory).FullName, 0, inode, status) == 0
            ? $"{status[17]:x}.{status[4]:x}"
            : throw new IOException($"{directory}: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    [LibraryImport("libc", EntryPoint = "statx", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Describe(int folder, string path, int flags, uint wanted, Span<ulong> status);
}
