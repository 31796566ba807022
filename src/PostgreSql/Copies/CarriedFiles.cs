using System.Text;
using System.Text.RegularExpressions;
using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>
/// A node's own configuration on its way to a new major version. It is collected while the old server runs, and waits
/// in the new version's folder until that has data.
/// </summary>
/// <param name="paths">Those of the new version.</param>
internal sealed partial class CarriedFiles(ServerPaths paths)
{
    private const string Heading = "# Ocf has carried the following lines over from the former major version.\n";
    private const string Ending = "# Here they end.\n";
    private const long MaxBytes = 1 << 20;

    /// <summary>These would lead to the files of the old version.</summary>
    private static readonly string[] Places = ["hba_file", "ident_file", "external_pid_file"];

    private string Folder => paths.InHome("carried");

    private string SettingsFile => Path.Combine(Folder, "settings");

    /// <summary>What the operator's files of a server set. <c>ALTER SYSTEM</c> has its own.</summary>
    public static string SettingsOf(Func<string, List<string[]>> query, ServerPaths old) => string.Concat(
        from row in query("select lower(name), setting, sourcefile from pg_file_settings order by seqno")
        where Path.GetDirectoryName(row[2]) != old.Home && row[2] != old.AutoConfig
            && !ServerSettings.IsOwned(row[0]) && !Places.Contains(row[0])
            // Debian's name has the version.
            && !(row[0] == "cluster_name"
                && old.Config.EndsWith($"/{row[1]}/postgresql.conf", StringComparison.Ordinal))
        select OperatorSettings.LineOf(row[0], row[1]));

    public bool AreWaiting => File.Exists(SettingsFile);

    public string Settings => ServerFiles.Read(SettingsFile) + ServerFiles.Read($"{Folder}/data/postgresql.auto.conf");

    /// <param name="rules">The paths of the old <c>pg_hba.conf</c> and <c>pg_ident.conf</c>.</param>
    public void Collect(ServerPaths old, string settings, string[] rules)
    {
        Discard();
        var (owns, programs) = (OwnedFiles.Data(old.Data).Names, new ServerPrograms(old));
        DurableFile.CreateDirectory($"{Folder}/data");
        DurableFile.CreateDirectory($"{Folder}/rules");
        // Such as certificates. A larger file is more likely a log or a dump.
        foreach (var file in new DirectoryInfo(old.Data).GetFiles())
            if (!owns(file.Name) && file.Length <= MaxBytes
                && file.FullName != old.Config && !rules.Contains(file.FullName))
                programs.Run("cp", "-a", file.FullName, $"{Folder}/data");
        ServerLimits.RemoveNote(old with { Data = $"{Folder}/data" });
        foreach (var (file, name) in rules.Zip(["pg_hba.conf", "pg_ident.conf"]))
            if (File.Exists(file))
                DurableFile.Replace($"{Folder}/rules/{name}", File.ReadAllBytes(file));
        programs.Run("sync", "--file-system", Folder);
        ServerFiles.Keep(SettingsFile, settings);
    }

    /// <summary>Overrides what a new database or another node's copy has brought.</summary>
    public void Install()
    {
        if (!AreWaiting) return;
        var programs = new ServerPrograms(paths);
        programs.Run("cp", "-a", "--remove-destination", $"{Folder}/data/.", paths.Data);
        foreach (var file in ServerFiles.EntriesOf($"{Folder}/rules"))
            DurableFile.Replace(Path.Combine(paths.ConfigFolder, Path.GetFileName(file)), File.ReadAllBytes(file));
        if (ServerFiles.Read(SettingsFile, Encoding.Latin1) is not "" and var settings)
            ServerFiles.Edit(paths.Config, text => WithSettings(text, settings));
        programs.Run("sync", "--file-system", paths.Data);
    }

    /// <summary>
    /// They come before the included files, in which configuration management must stay able to override them.
    /// </summary>
    public static string WithSettings(string config, string settings)
    {
        config = config.Split(Heading, 2) is [var before, var rest] ? before + rest.Split(Ending, 2)[^1] : config;
        config = config.TrimEnd('\n') + '\n';
        var at = Include().Match(config) is { Success: true } first ? first.Index : config.Length;
        return config.Insert(at, Heading + settings + Ending);
    }

    public void Discard()
    {
        if (Directory.Exists(Folder)) ServerFiles.Remove(Folder);
    }

    [GeneratedRegex(@"^[ \t]*include", RegexOptions.Multiline)]
    private static partial Regex Include();
}
