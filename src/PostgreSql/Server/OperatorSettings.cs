namespace Ocf.PostgreSql;

/// <summary>
/// Manages the operator's PostgreSQL configuration: this node's files, followed by the settings of the cluster file.
/// One typo in it makes the server ignore every reload, including the agent's, and fail its next start. So the last
/// settings that loaded are saved, and used instead until the error is fixed.
/// </summary>
internal sealed class OperatorSettings(ServerPaths paths, Func<ServerOptions> getOptions)
{
    /// <summary>
    /// The configuration lines that all copies share: the resource parameter <c>settings</c>, and the lines that
    /// archiving with pgBackRest implies. The implied lines come last, so that the line numbers in the server's
    /// messages match those of <c>settings</c>.
    /// </summary>
    public string CommonLines
    {
        get
        {
            var current = getOptions();
            var usesPgBackRest = current.Stanza != "";
            if (!usesPgBackRest) return current.Settings;
            string[] implied = ["archive_mode = on", $"archive_command = {ServerSettings.Quote(ArchiveCommand)}"];
            var added = implied.Where(line => !IsSetByOperator(line));
            return string.Join('\n', [current.Settings, .. added]);

            bool IsSetByOperator(string line) => ServerSettings.ParseSettingNames(line)
                .Intersect(ServerSettings.ParseSettingNames(current.Settings)).Any();
        }
    }

    public string CommonFile => paths.InAgentFolder("settings");

    private string ArchiveCommand => $"{new ArchiveTool(paths, getOptions()).PgBackRestPrefix} archive-push %p";

    /// <summary>This node's configuration file, or a file that includes both it and the common lines.</summary>
    private string CurrentFile => CommonLines == "" ? paths.Config : paths.InAgentFolder("combined.conf");

    /// <summary>Why the configuration does not load; empty if it did at the last check.</summary>
    public string Error { get; private set; } = "";

    public bool IsSaved => File.Exists(SavedFile);

    /// <summary>The file that the server is to read.</summary>
    public string UsableFile => Error != "" && IsSaved ? SavedFile : CurrentFile;

    /// <summary>The file with the last settings that loaded.</summary>
    public string SavedFile => paths.InAgentFolder("last-good.conf");

    /// <summary>Writes the files that <see cref="UsableFile"/> may name.</summary>
    public void Write()
    {
        if (CommonLines == "") return;
        ServerFiles.WriteIfChanged(CommonFile, CommonLines + "\n");
        ServerFiles.WriteIfChanged(
            CurrentFile, $"include {ServerSettings.Quote(paths.Config)}\ninclude {ServerSettings.Quote(CommonFile)}\n");
    }

    /// <summary>
    /// Tests whether the configuration loads, by running the server's program to print one setting. Sets
    /// <see cref="Error"/>.
    /// </summary>
    public void Check()
    {
        try
        {
            Write();
            new ServerPrograms(paths).ReadSetting("port", CurrentFile);
            Error = "";
        }
        catch (IOException fault)
        {
            Error = fault.Message;
        }
    }

    /// <summary>
    /// Checks the files with a query to the running server, which is cheaper than <see cref="Check"/>, and saves their
    /// settings if they load.
    /// </summary>
    public void Refresh(Func<string, List<string[]>> query)
    {
        const int nameColumn = 0, settingColumn = 1, fileColumn = 2, errorColumn = 3;
        var rows = query("select name, setting, sourcefile, error from pg_file_settings order by seqno");
        // The query also reports an error for a setting that only waits for a restart. So let Check decide whether an
        // error is real, and whether an earlier error has been fixed.
        if (Error != "" || rows.Exists(row => row[errorColumn] != "")) Check();
        if (Error != "") return;

        var hasUnparsableLine = rows.Exists(row => row[nameColumn] == "");
        var isRunningOnSavedSettings = rows.Exists(row => row[fileColumn] == SavedFile);
        if (hasUnparsableLine || isRunningOnSavedSettings) return;

        // Leave out the agent's own settings, and those of ALTER SYSTEM.
        ServerFiles.WriteIfChanged(SavedFile, string.Concat(
            from row in rows
            where row[fileColumn] != ServerSettings.GetFilePath(paths) && row[fileColumn] != paths.AutoConfig
            select FormatLine(row[nameColumn], row[settingColumn])));
    }

    public static string FormatLine(string name, string value) =>
        $"{name} = {ServerSettings.Quote(value).Replace("\n", @"\n")}\n";
}
