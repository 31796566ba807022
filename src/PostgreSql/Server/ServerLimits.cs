using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>The settings that a server in recovery needs at least as high as the writer of its WAL had them.</summary>
internal static partial class ServerLimits
{
    /// <summary>With the labels of <c>pg_controldata</c>.</summary>
    private static readonly (string Name, string Label)[] Limits =
    [
        ("max_connections", "max_connections"), ("max_worker_processes", "max_worker_processes"),
        ("max_wal_senders", "max_wal_senders"), ("max_prepared_transactions", "max_prepared_xacts"),
        ("max_locks_per_transaction", "max_locks_per_xact"),
    ];

    /// <summary>The arguments without which this standby refuses to replay the WAL that it has.</summary>
    public static string[] Raised(ServerPaths paths)
    {
        var (programs, control) = (new ServerPrograms(paths), ControlFile.Read(paths));
        return
        [
            .. from limit in Limits
               let needed = (int)control.NumberOf($"{limit.Label} setting")
               where needed > ServerOptions.NumberOf(programs.ReadSetting(limit.Name, ServerSettings.FileOf(paths)))
               select $"--{limit.Name}={needed}",
        ];
    }

    /// <summary>
    /// A backup has none of the agent's files, and could not be recovered without the limits that the agent has chosen.
    /// So they stand in the data directory too. A setting lists them, because <c>ALTER SYSTEM</c> drops comments.
    /// </summary>
    public static void NoteForBackups(ServerPaths paths, Func<string, List<string[]>> query)
    {
        if (Note().IsMatch(ServerFiles.Read(paths.AutoConfig))) return;
        var chosen = query($"""
            select name, setting from pg_settings
            where name in ({string.Join(", ", Limits.Select(each => $"'{each.Name}'"))})
                and (source = 'command line' or sourcefile = current_setting('config_file'))
            """);
        if (chosen is []) return;
        ServerFiles.Edit(paths.AutoConfig, text => text.TrimEnd('\n') + '\n' + string.Concat(chosen.Select(LineOf))
            + $"ocf.limits = '{string.Join(' ', chosen.Select(row => string.Join('=', row)))}'\n");
    }

    /// <summary>At the next start the noted limits would override what the operator has set since.</summary>
    public static void RemoveNote(ServerPaths paths)
    {
        if (Note().Match(ServerFiles.Read(paths.AutoConfig)) is not { Success: true } note) return;
        var lines = note.Groups["limit"].Captures.Select(each => LineOf(each.Value.Split('='))).Append(note.Value);
        ServerFiles.Edit(paths.AutoConfig, text => lines.Aggregate(text, (rest, line) =>
            rest.LastIndexOf(line, StringComparison.Ordinal) is >= 0 and var at ? rest.Remove(at, line.Length) : rest));
    }

    private static string LineOf(string[] setting) => $"{setting[0]} = '{setting[1]}'\n";

    [GeneratedRegex(@"^ocf\.limits = '((?<limit>\w+=\d+) ?)*'\n", RegexOptions.Multiline)]
    private static partial Regex Note();
}
