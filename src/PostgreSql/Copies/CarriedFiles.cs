using System.Text;
using System.Text.RegularExpressions;
using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>
/// Carries a node's own configuration files over to a new major version. They are kept in the new version's folder
/// until that version has a data directory to install them in.
/// </summary>
/// <remarks>
/// The holding folder has three parts: <c>data/</c> is later copied into the data directory, <c>rules/</c> into the
/// configuration folder, and the text of the file <c>settings</c> is inserted into the main configuration file.
/// </remarks>
/// <param name="paths">The paths of the new version.</param>
internal sealed partial class CarriedFiles(ServerPaths paths)
{
    private const string BlockStart = "# Ocf has carried the following lines over from the former major version.\n";
    private const string BlockEnd = "# Here they end.\n";

    private string Folder => paths.InAgentFolder("carried");

    private string SettingsFile => Path.Combine(Folder, "settings");

    /// <summary>Whether collected files wait to be installed. The settings file is written last.</summary>
    public bool AreWaiting => File.Exists(SettingsFile);

    /// <summary>The carried settings, followed by those of <c>ALTER SYSTEM</c>.</summary>
    public string Settings => ServerFiles.Read(SettingsFile) + ServerFiles.Read($"{Folder}/data/postgresql.auto.conf");

    /// <summary>Copies the old version's configuration into the holding folder, which is emptied first.</summary>
    public void Collect(NodeConfiguration source, string port)
    {
        Discard();
        var programs = new ServerPrograms(paths);
        DurableFile.CreateDirectory($"{Folder}/data");
        DurableFile.CreateDirectory($"{Folder}/rules");
        // The data directory gets this mode, which may let a group read it.
        programs.Run("chmod", $"--reference={source.Paths.Data}", $"{Folder}/data");
        foreach (var entry in source.DataEntries) programs.Run("cp", "-a", entry, $"{Folder}/data");
        if (source.RelativeLogFolder is { } logs) Directory.CreateDirectory(Path.Combine($"{Folder}/data", logs));

        // Adapt the copy of postgresql.auto.conf to the new version and its paths.
        var holdingPaths = paths with { Data = $"{Folder}/data" };
        ServerLimits.RemoveNote(holdingPaths);
        if (File.Exists(holdingPaths.AutoConfig))
            ServerFiles.Edit(holdingPaths.AutoConfig, text => source.Relocate(text, paths));

        // If both versions use the same configuration file, neither its settings nor the files beside it need copying.
        var isConfigShared = source.Paths.Config == paths.Config;
        if (!isConfigShared)
        {
            foreach (var entry in source.ConfigEntries) programs.Run("cp", "-a", entry, $"{Folder}/rules");
        }

        foreach (var (name, file) in source.RuleFiles.Where(each => File.Exists(each.Value)))
            DurableFile.Replace($"{Folder}/rules/{name}", File.ReadAllBytes(file));

        // The settings file marks the collection as complete, so everything else must be on disk before it.
        programs.Run("sync", "--file-system", Folder);
        var settings = isConfigShared ? "" : $"{source.Relocate(source.Settings, paths)}port = {port}\n";
        ServerFiles.WriteIfChanged(SettingsFile, settings);
    }

    /// <summary>
    /// Installs the carried files, overwriting those that came with a new database or with another node's copy.
    /// </summary>
    public void Install()
    {
        if (!AreWaiting) return;
        var programs = new ServerPrograms(paths);
        programs.Run("cp", "-a", "--remove-destination", $"{Folder}/data/.", paths.Data);
        foreach (var file in ServerFiles.ListEntries($"{Folder}/rules"))
            programs.Run("cp", "-a", "--remove-destination", file, paths.ConfigFolder);
        var settings = ServerFiles.Read(SettingsFile, Encoding.Latin1);
        if (settings != "") ServerFiles.Edit(paths.Config, text => WithSettings(text, settings));
        programs.Run("sync", "--file-system", paths.Data, paths.ConfigFolder);
    }

    /// <summary>
    /// Inserts the carried settings into a configuration file. They go before the first include, so that configuration
    /// management can still override them in included files.
    /// </summary>
    public static string WithSettings(string config, string settings)
    {
        // Remove the block that an earlier call has inserted.
        if (config.Split(BlockStart, 2) is [var before, var rest]) config = before + rest.Split(BlockEnd, 2)[^1];
        config = config.TrimEnd('\n') + '\n';
        var firstInclude = IncludePattern().Match(config);
        var insertAt = firstInclude.Success ? firstInclude.Index : config.Length;
        return config.Insert(insertAt, BlockStart + settings + BlockEnd);
    }

    public void Discard()
    {
        if (Directory.Exists(Folder)) ServerFiles.Remove(Folder);
    }

    [GeneratedRegex(@"^[ \t]*include", RegexOptions.Multiline)]
    private static partial Regex IncludePattern();
}
