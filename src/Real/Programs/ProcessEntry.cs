using System.Globalization;
using System.Runtime.InteropServices;

#if CLIENT
namespace Ocf.Client.Programs;
#else
namespace Ocf.Real;
#endif

/// <summary>
/// A live process, as <c>/proc</c> shows it. Its id and start time together identify it even if the id is reused.
/// <paramref name="Start"/>: the start time, in clock ticks since the machine booted.
/// </summary>
internal sealed partial record ProcessEntry(int Id, int Parent, int Session, ulong Start)
{
    /// <summary>The number of SIGKILL.</summary>
    public const int Kill = 9;

    /// <summary>Whether the process is in its terminal's foreground group, which receives Ctrl-C.</summary>
    public bool IsInForeground { get; private init; }

    /// <summary>
    /// Returns the process with that id, or null if it has exited, whether or not it has been reaped.
    /// </summary>
    public static ProcessEntry? Find(int id)
    {
        try
        {
            return Parse(File.ReadAllText($"/proc/{id}/stat"));
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>
    /// Parses the line in <c>/proc/PID/stat</c>, whose second field is a name in parentheses that may contain any
    /// character. Returns null if the line is incomplete or the process has exited.
    /// </summary>
    public static ProcessEntry? Parse(string line)
    {
        var open = line.IndexOf('(');
        var close = line.LastIndexOf(')');
        if (open < 1 || close < open) return null;
        // The fields after the name: 0 is the state, 1 the parent, 2 the process group, 3 the session, 5 the terminal's
        // foreground group, 17 the number of threads, and 19 the start time.
        var fields = line[(close + 1)..].Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (fields.Length < 20) return null;
        // A process whose first thread has ended is shown as a zombie (Z) or dead (X) even while its other threads run.
        var hasExited = fields[0] is "Z" or "X" && ParseInt(fields[17]) <= 1;
        if (hasExited) return null;
        var start = ulong.Parse(fields[19], CultureInfo.InvariantCulture);
        return new ProcessEntry(ParseInt(line[..open]), ParseInt(fields[1]), ParseInt(fields[3]), start)
        {
            IsInForeground = fields[2] == fields[5],
        };
    }

    /// <summary>
    /// Lists the live processes. Returns none if <c>/proc</c> belongs to another PID namespace, whose ids would mean
    /// other processes here.
    /// </summary>
    public static List<ProcessEntry> ListAll()
    {
        List<ProcessEntry> processes = [];
        if (new FileInfo("/proc/self").LinkTarget != $"{Environment.ProcessId}") return processes;
        foreach (var folder in Directory.GetDirectories("/proc"))
        {
            if (!int.TryParse(Path.GetFileName(folder), CultureInfo.InvariantCulture, out var id)) continue;
            if (Find(id) is { } process) processes.Add(process);
        }

        return processes;
    }

    /// <summary>
    /// Returns the descendants of a process, following only processes that started at or after <c>since</c>. Parents
    /// come first, because a script would go on to its next line if its child were signalled before it.
    /// </summary>
    public static List<int> GetDescendants(int ancestor, ulong since = 0)
    {
        var children = ListAll().Where(each => each.Start >= since).ToLookup(each => each.Parent, each => each.Id);
        List<int> descendants = [.. children[ancestor]];
        // Breadth-first search: the list grows while it is traversed.
        for (var i = 0; i < descendants.Count; i++)
            descendants.AddRange(children[descendants[i]].Where(each => each != ancestor));
        return descendants;
    }

    /// <summary>
    /// Signals processes, skipping those that have exited or belong to another user. A negative id means a process
    /// group.
    /// </summary>
    public static void Signal(IEnumerable<int> processes, int signal)
    {
        foreach (var process in processes) _ = SendSignal(process, signal);
    }

    private static int ParseInt(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    [LibraryImport("libc", EntryPoint = "kill")]
    private static partial int SendSignal(int process, int signal);
}
