using System.Globalization;

namespace Ocf.PostgreSql;

/// <summary>
/// Checks that this machine has the memory and the log folder that a PostgreSQL configuration needs. A trial start with
/// that configuration (<see cref="SettingsTrial"/>) cannot test these, because the real server is using them.
/// </summary>
/// <param name="readSetting">Has the server compute a setting from that configuration.</param>
internal sealed class MachineLimits(ServerPaths paths, string config, Func<string, string> readSetting)
{
    /// <summary>The value of <c>vm.overcommit_memory</c> with which the kernel does not overcommit.</summary>
    private const string StrictOvercommit = "2";

    private readonly List<Assignment> _settings = ConfigurationText.Read(config);

    /// <returns>The reason why a real start would fail; null if there is none.</returns>
    public string? FindStartObstacle() => FindMemoryShortage() ?? FindUnwritableLog() ?? FindLogSubfolder();

    private static long ParseLeadingNumber(string text) =>
        long.TryParse(text.Trim().Split(' ')[0], CultureInfo.InvariantCulture, out var number) ? number : 0;

    /// <summary>Reads a number from <c>/proc/meminfo</c>, where sizes are in kilobytes; zero if it is absent.</summary>
    private static long ReadMemInfo(string name) =>
        ServerFiles.ReadIfAccessible("/proc/meminfo").Split($"{name}:") is [_, var rest, ..]
            ? ParseLeadingNumber(rest.Split('\n')[0])
            : 0;

    private bool IsOn(string name) => _settings.ValueOf(name)?.ToLowerInvariant() is "on" or "true" or "yes" or "1";

    private string? FindMemoryShortage()
    {
        // With huge_pages on, the server does not start without enough of them. The kernel counts only pages of the
        // default size, so this check is skipped if another size is set.
        if (IsOn("huge_pages") && _settings.ValueOf("huge_page_size") is null)
        {
            var pages = ParseLeadingNumber(readSetting("shared_memory_size_in_huge_pages"));
            var reserved = ReadMemInfo("HugePages_Total")
                + ParseLeadingNumber(ServerFiles.ReadIfAccessible("/proc/sys/vm/nr_overcommit_hugepages"));
            return pages > reserved
                ? $"the server would need {pages} huge pages, and this machine has {reserved}: raise vm.nr_hugepages"
                : null;
        }

        var neededMegabytes = ParseLeadingNumber(readSetting("shared_memory_size"));
        // Under strict overcommit the kernel grants no more than CommitLimit. That limit leaves out huge pages, which
        // the server tries first, so it is used only on a machine that has none.
        var usesCommitLimit = ServerFiles.ReadIfAccessible("/proc/sys/vm/overcommit_memory").Trim() == StrictOvercommit
            && ReadMemInfo("HugePages_Total") == 0;
        var availableKilobytes = usesCommitLimit ? ReadMemInfo("CommitLimit") : ReadMemInfo("MemTotal");
        var availableMegabytes = availableKilobytes >> 10;
        return availableMegabytes > 0 && neededMegabytes > availableMegabytes
            ? $"the server would need {neededMegabytes} MB of shared memory, and this machine has "
                + $"{availableMegabytes} MB: "
                + "lower shared_buffers"
            : null;
    }

    /// <summary>
    /// Reports a folder in <c>log_filename</c>. The server does not create that folder, and fails to start without it.
    /// </summary>
    private string? FindLogSubfolder() =>
        IsOn("logging_collector") && Path.GetDirectoryName(_settings.ValueOf("log_filename")) is [_, ..] folder
            ? $"log_filename has the folder {folder}, which the server does not create: name it in log_directory"
            : null;

    /// <summary>
    /// Reports a log folder that the server could not write to. The server creates only the last component of the path.
    /// </summary>
    private string? FindUnwritableLog()
    {
        // Only an absolute path is checked. A relative one lies in the data directory.
        if (!IsOn("logging_collector") || _settings.ValueOf("log_directory") is not ['/', ..] folder) return null;
        var folderToTest = Directory.Exists(folder) ? folder : Path.GetDirectoryName(folder.TrimEnd('/')) ?? "/";
        try
        {
            // Run throws if 'test -w' finds that the folder is not writable.
            new ServerPrograms(paths).Run("test", "-w", folderToTest);
            return null;
        }
        catch (ProgramFailure)
        {
            return $"the server could not write its log in {folder}: create that folder, or correct log_directory";
        }
    }
}
