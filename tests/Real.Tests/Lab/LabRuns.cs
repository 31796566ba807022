using System.Text.RegularExpressions;
using Ocf.Lab;

namespace Ocf.Tests;

/// <summary>The scenarios of this folder, and what their runs leave behind.</summary>
internal static partial class LabRuns
{
    public static string Scenario(string name) => Beside.Me(name);

    /// <summary>The folder, processes and mounts of a run. Other labs of this machine are not its business.</summary>
    public static string[] LeftBy(OcfProgram run)
    {
        var name = $"-{run.Id}";
        string[] folders = Directory.Exists(LabFolder.Root)
            ? [.. Directory.GetDirectories(LabFolder.Root).Where(folder => folder.EndsWith(name))]
            : [];
        var mounts = File.ReadAllLines("/proc/self/mountinfo").Where(line => line.Contains($"{name}/"));
        var processes = Directory.GetDirectories("/proc").Where(folder => char.IsDigit(Path.GetFileName(folder)[0]))
            .Select(CommandLine).Where(line => line.Contains(LabFolder.Root) && Words().Split(line).Any(IsOfThisRun));
        return [.. folders, .. mounts.Select(line => $"mount {line}"), .. processes.Select(line => $"process {line}")];

        bool IsOfThisRun(string word) => word.EndsWith(name);
    }

    private static string CommandLine(string process)
    {
        try
        {
            return File.ReadAllText(process + "/cmdline").Replace('\0', ' ');
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }

    [GeneratedRegex("[ /]")]
    private static partial Regex Words();
}
