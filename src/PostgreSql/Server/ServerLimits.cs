using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>
/// Handles the limits, such as <c>max_connections</c>, that must be at least as high on a server in recovery as on the
/// server that wrote its WAL.
/// </summary>
/// <remarks>
/// The agent passes limits to the server on the command line or in its own files, and a backup contains neither. So
/// the agent also appends them to <c>postgresql.auto.conf</c>. These lines are called the "note", for example:
/// <code>
/// max_connections = '200'
/// ocf.limits = 'max_connections=200'
/// </code>
/// The last line, the marker, identifies the agent's lines. A comment would not do: <c>ALTER SYSTEM</c> drops comments.
/// </remarks>
internal static partial class ServerLimits
{
    /// <summary>The names of the limits, with their labels in <c>pg_controldata</c>.</summary>
    private static readonly (string Name, string Label)[] Limits =
    [
        ("max_connections", "max_connections"), ("max_worker_processes", "max_worker_processes"),
        ("max_wal_senders", "max_wal_senders"), ("max_prepared_transactions", "max_prepared_xacts"),
        ("max_locks_per_transaction", "max_locks_per_xact"),
    ];

    private static string QuotedNames => string.Join(", ", Limits.Select(each => $"'{each.Name}'"));

    /// <summary>
    /// Returns the server arguments that raise each limit to the value in the control file. Without them, this standby
    /// refuses to replay its WAL.
    /// </summary>
    public static string[] GetRaisingArguments(ServerPaths paths)
    {
        var programs = new ServerPrograms(paths);
        var control = ControlFile.Read(paths);
        var arguments = new List<string>();
        foreach (var limit in Limits)
        {
            var needed = (int)control.NumberOf($"{limit.Label} setting");
            var configured =
                ServerOptions.ParseNumber(programs.ReadSetting(limit.Name, ServerSettings.GetFilePath(paths)));
            if (needed > configured) arguments.Add($"--{limit.Name}={needed}");
        }

        return [.. arguments];
    }

    /// <summary>
    /// Returns the server argument that lets a recovery hold that many prepared transactions; none if the configured
    /// limit suffices.
    /// </summary>
    public static string[] GetPreparedTransactionArguments(int preparedTransactions, ServerPaths paths)
    {
        const string name = "max_prepared_transactions";
        if (preparedTransactions == 0) return [];
        var allowed =
            ServerOptions.ParseNumber(new ServerPrograms(paths).ReadSetting(name, ServerSettings.GetFilePath(paths)));
        return preparedTransactions > allowed ? [$"--{name}={preparedTransactions}"] : [];
    }

    /// <summary>
    /// Appends the note with the limits that the agent has chosen, without which a backup could not be recovered. Does
    /// nothing if there is a note already. <paramref name="query"/> runs SQL on the server, and returns the rows.
    /// </summary>
    public static void WriteNoteForBackups(ServerPaths paths, Func<string, List<string[]>> query)
    {
        var hasNote = NotePattern().IsMatch(ServerFiles.Read(paths.AutoConfig));
        if (hasNote) return;
        const int sourceColumn = 2, fileColumn = 3;
        // The agent sets a limit either on the command line or in a file of its own folder. Keep the name and value.
        var chosenLimits =
            query($"select name, setting, source, sourcefile from pg_settings where name in ({QuotedNames})")
                .FindAll(row =>
                    row[sourceColumn] == "command line" || Path.GetDirectoryName(row[fileColumn]) == paths.AgentFolder)
                .ConvertAll(row => row[..sourceColumn]);
        if (chosenLimits is []) return;
        var settingLines = string.Concat(chosenLimits.Select(FormatSettingLine));
        var markerLine = $"ocf.limits = '{string.Join(' ', chosenLimits.Select(row => string.Join('=', row)))}'\n";
        ServerFiles.Edit(paths.AutoConfig, text => text.TrimEnd('\n') + '\n' + settingLines + markerLine);
    }

    /// <summary>
    /// Returns each limit's running value and the value that the operator's settings ask for. The server cannot report
    /// the latter, because the note overrides those settings.
    /// </summary>
    /// <param name="configurationLines">
    /// The name, value and file of each line of the configuration, without the note.
    /// </param>
    public static IEnumerable<(string Name, int Running, int Wanted)> ReadRunningAndWantedValues(
        Func<string, List<string[]>> query, List<string[]> configurationLines) =>
        from row in query($"select name, setting, boot_val from pg_settings where name in ({QuotedNames})")
        let name = row[0]
        let running = ServerOptions.ParseNumber(row[1]) ?? 0
        let builtInDefault = row[2]
        // The last line that sets the limit wins.
        let lastLine = configurationLines.FindLast(line => line[0] == name)
        let configured = lastLine?[1] ?? builtInDefault
        select (name, running, ServerOptions.ParseNumber(configured) ?? running);

    /// <summary>Returns the limits that the note records, each as <c>name=value</c>.</summary>
    public static string[] ReadNotedLimits(ServerPaths paths) =>
        [.. NotePattern().Match(ServerFiles.Read(paths.AutoConfig)).Groups["limit"].Captures
            .Select(each => each.Value)];

    /// <summary>
    /// Removes the noted limits, which at the next start would override what the operator has set since.
    /// </summary>
    public static void RemoveNote(ServerPaths paths)
    {
        if (NotePattern().Match(ServerFiles.Read(paths.AutoConfig)) is not { Success: true } note) return;
        // Remove the line of each limit, and the marker line that lists them.
        var lines =
            note.Groups["limit"].Captures.Select(each => FormatSettingLine(each.Value.Split('='))).Append(note.Value);
        ServerFiles.Edit(paths.AutoConfig, text => lines.Aggregate(text, RemoveLastOccurrence));
    }

    private static string RemoveLastOccurrence(string text, string line)
    {
        var index = text.LastIndexOf(line, StringComparison.Ordinal);
        return index >= 0 ? text.Remove(index, line.Length) : text;
    }

    private static string FormatSettingLine(string[] setting) => $"{setting[0]} = '{setting[1]}'\n";

    /// <summary>Matches the note's last line, such as <c>ocf.limits = 'max_connections=200'</c>.</summary>
    [GeneratedRegex(@"^ocf\.limits = '((?<limit>\w+=\d+) ?)*'\n", RegexOptions.Multiline)]
    private static partial Regex NotePattern();
}
