using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>
/// Runs <c>pg_upgrade</c> to move a copy to a new major version of PostgreSQL, and creates the empty database that the
/// tool needs. The tool starts one temporary server for the old version, and one for the new version.
/// </summary>
/// <param name="keeper">
/// The paths of the keeper that runs the upgrade. The temporary servers read their configuration from its folder, which
/// is how a stop finds them.
/// </param>
/// <param name="oldVersion">The paths of the old version.</param>
/// <param name="newVersion">The paths of the new version.</param>
internal sealed class PgUpgrade(ServerPaths keeper, ServerPaths oldVersion, ServerPaths newVersion, string user)
{
    private const string OutputFolder = "pg_upgrade_output.d";

    /// <summary>Settings that isolate the temporary servers from clients, standbys and the archive.</summary>
    private string IsolationSettings => string.Concat(
        OperatorSettings.FormatLine("hba_file", keeper.InAgentFolder("upgrade-hba.conf")),
        "listen_addresses = ''\nssl = off\narchive_mode = off\nwal_recycle = off\nsynchronous_standby_names = ''\n",
        "shared_buffers = 128MB\nhuge_pages = off\nlogging_collector = off\ndefault_transaction_read_only = off\n");

    private string OldConfig => keeper.InAgentFolder("upgrade-old.conf");

    private string NewConfig => keeper.InAgentFolder("upgrade-new.conf");

    /// <summary>
    /// Creates the empty database of the new version, and the configuration of both temporary servers.
    /// </summary>
    /// <param name="settings">The settings of the new version, which may name libraries that the data needs.</param>
    public void Prepare(ServerPrograms programs, string newDataDirectory, string? walDirectory, string settings)
    {
        var control = ControlFile.Read(oldVersion);
        // The new database must use checksums exactly if the old one does. From version 18 on they are the default.
        string[] checksums = [];
        if (control.NumberOf("Data page checksum version") != 0) checksums = ["--data-checksums"];
        else if (ServerPaths.QueryProgramVersion(programs) >= 18) checksums = ["--no-data-checksums"];
        var isSharedWithGroup =
            !OperatingSystem.IsWindows() && File.GetUnixFileMode(oldVersion.Data).HasFlag(UnixFileMode.GroupRead);
        string[] groupAccess = isSharedWithGroup ? ["--allow-group-access"] : [];
        string[] walFolder = walDirectory is null ? [] : [$"--waldir={walDirectory}"];
        programs.Run(
        [
            "initdb", "--no-sync", "--auth-local=peer", "--auth-host=scram-sha-256", "-U", user, "-D", newDataDirectory,
            // initdb expects the size of a WAL segment in MiB.
            $"--wal-segsize={control.SegmentSize >> 20}", .. checksums, .. groupAccess, .. walFolder,
        ]);
        File.WriteAllText(keeper.InAgentFolder("upgrade-hba.conf"), $"local all \"{user}\" peer\n");
        File.WriteAllText(
            OldConfig, $"include {ServerSettings.Quote(ServerSettings.GetFilePath(oldVersion))}\n{IsolationSettings}");
        File.WriteAllText(NewConfig, $"max_replication_slots = 80\n{settings}\n{IsolationSettings}");
    }

    /// <summary>
    /// Brings the old data into the state of a cleanly stopped primary, the only state that <c>pg_upgrade</c> accepts.
    /// A run in single-user mode completes the recovery, and writes a checkpoint. Writing that WAL is safe, because
    /// this copy was the last to write on its timeline.
    /// </summary>
    public void StopOldAsPrimary(CancellationToken cancellation)
    {
        DurableFile.Delete(oldVersion.InData("standby.signal"));
        if (ControlFile.Read(oldVersion).State != "shut down")
            new ServerPrograms(oldVersion, cancellation).Run(
                "postgres", "--single", "-D", oldVersion.Data, "-c", $"config_file={OldConfig}", "postgres");
    }

    /// <summary>Runs <c>pg_upgrade</c>. If it fails, its log files are saved in the keeper's folder.</summary>
    /// <param name="extraArguments">Further arguments for <c>pg_upgrade</c>.</param>
    public void Run(ServerPrograms programs, string newDataDirectory, params string[] extraArguments)
    {
        const int maxErrorLines = 20;
        var outputLines = new List<string>();
        try
        {
            // The shell closes descriptor 3, the keeper's lock. The servers that pg_upgrade starts must not inherit
            // it, because a stop waits for that lock.
            programs.Run(
                CaptureLine,
                [
                    "sh", "-c", """cd "$0" && exec "$@" 3>&-""", keeper.AgentFolder,
                    Path.Combine(newVersion.Programs, "pg_upgrade"),
                    "-b", oldVersion.Programs, "-B", newVersion.Programs, "-d", oldVersion.Data, "-D", newDataDirectory,
                    "-U", user,
                    "-o", $"-c config_file='{OldConfig}'", "-O", $"-c config_file='{NewConfig}'", .. extraArguments,
                ]);
        }
        catch (IOException) when (outputLines.Count > 0)
        {
            // Save the tool's log folder, and make the error message point to the saved copy.
            var savedOutput = keeper.InAgentFolder(OutputFolder);
            if (Directory.Exists(savedOutput)) ServerFiles.Remove(savedOutput);
            if (Directory.Exists($"{newDataDirectory}/{OutputFolder}"))
                new ServerPrograms(keeper).Run("cp", "-a", $"{newDataDirectory}/{OutputFolder}", savedOutput);
            throw new IOException(
                $"pg_upgrade: "
                + $"{string.Join(' ', outputLines).Replace($"{newDataDirectory}/{OutputFolder}", savedOutput)}");
        }
        finally
        {
            // Stop the new version's temporary server, in case the tool has left it running.
            new Postmaster(newVersion with { Data = newDataDirectory }).Stop(TimeSpan.Zero);
        }

        // Keep only the output after the last successful step, which describes the error.
        bool CaptureLine(string line)
        {
            if (line.EndsWith(" ok", StringComparison.Ordinal)) outputLines.Clear();
            else if (line.Trim('-', ' ') is not ("" or "Failure, exiting") && outputLines.Count < maxErrorLines)
                outputLines.Add(string.Join(' ', line.Split(' ', StringSplitOptions.RemoveEmptyEntries)));
            // False means "not consumed", so the caller still keeps the line as ordinary output.
            return false;
        }
    }
}
