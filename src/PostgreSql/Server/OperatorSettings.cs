namespace Ocf.PostgreSql;

/// <summary>
/// The operator's configuration. One typo in it makes the server ignore each reload, the agent's too, and fail its next
/// start. So the settings that have loaded last stand in for it until it is fixed.
/// </summary>
internal sealed class OperatorSettings(ServerPaths paths)
{
    /// <summary>Why the configuration does not load; empty if it did at the last check.</summary>
    public string Error { get; private set; } = "";

    public bool IsSaved => File.Exists(SavedFile);

    /// <summary>The file that the server is to read.</summary>
    public string Usable => Error != "" && IsSaved ? SavedFile : paths.Config;

    private string SavedFile => paths.InHome("last-good.conf");

    public void Check()
    {
        try
        {
            new ServerPrograms(paths).ReadSetting("port", paths.Config);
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
        ServerFiles.Keep(SavedFile, string.Concat(
            from row in rows
            where row[2] != ServerSettings.FileOf(paths) && row[2] != paths.AutoConfig
            select $"{row[0]} = {ServerSettings.Quote(row[1]).Replace("\n", @"\n")}\n"));
    }
}
