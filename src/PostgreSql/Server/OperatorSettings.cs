namespace Ocf.PostgreSql;

/// <summary>
/// Manages the operator's PostgreSQL configuration: this node's files, followed by the settings of the cluster file.
/// One typo in it makes the server ignore every reload, including the agent's, and fail its next start. So the last
/// settings that loaded are saved, and used instead until the error is fixed.
/// </summary>
internal sealed class OperatorSettings(ServerPaths paths, Func<ServerOptions> options)
{
    /// <summary>
    /// The configuration lines that all copies share. The lines implied by the parameter <c>pgbackrest</c> come last,
    /// so that the server's messages give the right line numbers for <c>settings</c>.
    /// </summary>
    public string Common => options() is var given && given.Stanza == "" ? given.Settings : string.Join('\n',
    [
        given.Settings,
        .. from line in new[] { "archive_mode = on", $"archive_command = {ServerSettings.Quote(ArchiveCommand)}" }
           where !ServerSettings.NamesIn(line).Intersect(ServerSettings.NamesIn(given.Settings)).Any()
           select line,
    ]);

    public string CommonFile => paths.InHome("settings");

    private string ArchiveCommand => $"{new ArchiveTool(paths, options()).PgBackRest} archive-push %p";

    private string OwnFile => Common == "" ? paths.Config : paths.InHome("combined.conf");

    /// <summary>Why the configuration does not load; empty if it did at the last check.</summary>
    public string Error { get; private set; } = "";

    public bool IsSaved => File.Exists(SavedFile);

    /// <summary>The file that the server is to read.</summary>
    public string Usable => Error != "" && IsSaved ? SavedFile : OwnFile;

    public string SavedFile => paths.InHome("last-good.conf");

    /// <summary>Writes the files that <see cref="Usable"/> may name.</summary>
    public void Write()
    {
        if (Common == "") return;
        ServerFiles.WriteIfChanged(CommonFile, Common + "\n");
        ServerFiles.WriteIfChanged(
            OwnFile, $"include {ServerSettings.Quote(paths.Config)}\ninclude {ServerSettings.Quote(CommonFile)}\n");
    }

    public void Check()
    {
        try
        {
            Write();
            new ServerPrograms(paths).ReadSetting("port", OwnFile);
            Error = "";
        }
        catch (IOException fault)
        {
            Error = fault.Message;
        }
    }

    /// <summary>Checks the files by a session, which is cheaper, and saves their settings if they load.</summary>
    public void Refresh(Func<string, List<string[]>> query)
    {
        var rows = query("select name, setting, sourcefile, error from pg_file_settings order by seqno");
        // A setting that only waits for a restart has an error too.
        if (Error != "" || rows.Exists(row => row[3] != "")) Check();
        if (Error != "" || rows.Exists(row => row[0] == "" || row[2] == SavedFile)) return;
        ServerFiles.WriteIfChanged(SavedFile, string.Concat(
            from row in rows
            where row[2] != ServerSettings.FileOf(paths) && row[2] != paths.AutoConfig
            select LineOf(row[0], row[1])));
    }

    public static string LineOf(string name, string value) =>
        $"{name} = {ServerSettings.Quote(value).Replace("\n", @"\n")}\n";
}
