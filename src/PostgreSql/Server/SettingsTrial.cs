using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>
/// Has PostgreSQL judge settings and rules before any copy gets them. Only a server that runs loads libraries and
/// parses <c>pg_hba.conf</c>, so this makes a small database, and starts it in single-user mode.
/// </summary>
internal sealed partial class SettingsTrial(ServerPaths paths, CancellationToken cancellation = default)
{
    /// <summary>The last two are checked only by a server that takes connections.</summary>
    private const string Faults = """
        select concat('line ', line_number, ' of ''pg_hba'': ', error) from pg_hba_file_rules
            where type is null and error is not null
        union all select 'wal_level must be replica or logical' where current_setting('wal_level') = 'minimal'
        union all select 'max_connections must exceed the reserved connections'
            where current_setting('max_connections')::int <= current_setting('superuser_reserved_connections')::int
                + coalesce(current_setting('reserved_connections', true)::int, 0)
        limit 1
        """;

    /// <returns>What is wrong; null if nothing is.</returns>
    /// <param name="namesLine">False if the settings were put together from several files.</param>
    public string? Run(string settings, string[] rules, bool namesLine = true)
    {
        var folder = Directory.CreateTempSubdirectory("ocf-trial-").FullName;
        var (programs, said) = (new ServerPrograms(paths, cancellation), new List<string>());
        try
        {
            programs.Run("initdb", "--no-sync", "--wal-segsize=1", "--auth=reject", "-D", $"{folder}/data");
            File.WriteAllText($"{folder}/data/postgresql.conf", settings + "\n");
            File.WriteAllLines($"{folder}/rules", rules);
            File.WriteAllText($"{folder}/query", $"copy ({Faults.ReplaceLineEndings(" ")}) to '{folder}/faults'\n");
            // The real server may have taken the memory and the huge pages.
            programs.Run(
                Keep, "sh", "-c", """exec "$@" postgres < "$0" > /dev/null""", $"{folder}/query", "postgres",
                "--single", "-D", $"{folder}/data", $"--hba_file={folder}/rules", "--shared_buffers=16MB",
                "--huge_pages=off", "--exit_on_error=on", "--log_destination=stderr", "--log_min_messages=warning",
                "--lc_messages=C");
            return File.ReadLines($"{folder}/faults").FirstOrDefault();
        }
        catch (IOException) when (said.Exists(each => Complaint().IsMatch(each)))
        {
            var first = Complaint().Match(said.First(each => Complaint().IsMatch(each))).Groups[1].Value;
            return namesLine ? $"'settings': {Place().Replace(first, " in line $1")}" : Place().Replace(first, "");
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }

        bool Keep(string line)
        {
            said.Add(line);
            return false;
        }
    }

    [GeneratedRegex(@"(?:LOG|FATAL):  (.*)")]
    private static partial Regex Complaint();

    [GeneratedRegex(" in file \"[^\"]*\" line (\\d+)")]
    private static partial Regex Place();
}
