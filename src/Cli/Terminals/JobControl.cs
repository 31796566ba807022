using System.Runtime.InteropServices;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>What the process groups of a terminal say about who has started this program.</summary>
internal static partial class JobControl
{
    /// <summary>A read of standard input would stop this process, as under <c>timeout</c> in a script.</summary>
    public static bool IsInBackground => ForegroundOf(0) is > 0 and var group && group != GroupOf(0);

    /// <summary>
    /// An interactive shell gives each command a process group of its own. A script shares its group with its commands,
    /// and the command of <c>ssh -t</c> leads the whole session.
    /// </summary>
    public static bool WasTyped()
    {
        var job = ProcessEntry.Find(Environment.ProcessId);
        // sudo may give its command a terminal and a group of its own, also in a script.
        while (job is not null && IsSudo(job.Parent)) job = ProcessEntry.Find(job.Parent);
        return job is null || (GroupOf(job.Id) == job.Id && job.Session != job.Id);
    }

    private static bool IsSudo(int process)
    {
        try
        {
            return File.ReadAllText($"/proc/{process}/comm") == "sudo\n";
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    [LibraryImport("libc", EntryPoint = "tcgetpgrp")]
    private static partial int ForegroundOf(int descriptor);

    [LibraryImport("libc", EntryPoint = "getpgid")]
    private static partial int GroupOf(int process);
}
