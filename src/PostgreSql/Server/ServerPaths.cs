using System.Text.RegularExpressions;
using Ocf.Client;

namespace Ocf.PostgreSql;

/// <summary>
/// The locations of a PostgreSQL server's programs and files. They come from the resource's parameters, or else from
/// the standard installation layouts of Debian and Red Hat.
/// </summary>
/// <remarks>
/// A "layout" is the pair of program folder and data directory that one distribution uses for one major version, such
/// as <c>/usr/lib/postgresql/16/bin</c> and <c>/var/lib/postgresql/16/main</c>.
/// </remarks>
/// <param name="Programs">The folder of the executables.</param>
/// <param name="Data">The data directory.</param>
/// <param name="Config">The operator's <c>postgresql.conf</c>.</param>
internal sealed partial record ServerPaths(string Programs, string Data, string Config)
{
    public const int OldestVersion = 15;

    /// <summary>The version of a layout whose paths name none. It matches every version.</summary>
    private const int AnyVersion = 0;

    /// <summary>
    /// The folder of the agent's own files. It is outside the data directory, whose content a rewind or a copy
    /// replaces.
    /// </summary>
    public string AgentFolder => Data + ".ocf";

    /// <summary>The folder of the write-ahead log.</summary>
    public string Wal => InData("pg_wal");

    public string ConfigFolder => Path.GetDirectoryName(Config) ?? "/";

    /// <summary>The file of <c>ALTER SYSTEM</c>, which the server reads last.</summary>
    public string AutoConfig => InData("postgresql.auto.conf");

    public string Log => InAgentFolder("server.log");

    /// <summary>The file that stores <see cref="Owner"/>.</summary>
    public string OwnerFile => InAgentFolder("resource");

    /// <summary>
    /// The file in which a procedure, such as an upgrade, stores the major version that the resource's parameters may
    /// change to.
    /// </summary>
    public string PermitFile => InAgentFolder("next-version");

    /// <summary>
    /// The id of the resource whose agent last started this copy. Empty if the agent has never started it.
    /// </summary>
    public string Owner => ServerFiles.ReadIfAccessible(OwnerFile).Trim();

    public bool HasData => File.Exists(InData("PG_VERSION"));

    public string InData(string name) => Path.Combine(Data, name);

    public string InAgentFolder(string name) => Path.Combine(AgentFolder, name);

    /// <summary>
    /// Resolves the paths. Explicit parameters have priority. The remaining paths are derived from the installed
    /// layouts, newest version first.
    /// </summary>
    /// <param name="root">A prefix for the system's folders.</param>
    public static ServerPaths Find(CopyContext context, string root = "")
    {
        var options = context.Options;

        // Keep the layouts that fit the configured version and program folder.
        var layouts = ListLayouts(root).Where(each => MatchesVersion(each.Version, options.Version))
            .OrderByDescending(each => each.Version).ToList();
        if (options.ProgramsDirectory is { } configuredPrograms)
            layouts.RemoveAll(each => each.Paths.Programs != configuredPrograms);
        var data = options.DataDirectory ?? ReadDataDirectory(options.ConfigPath)
            ?? ChooseDefaultData(layouts.ConvertAll(each => each.Paths), context.Resource);
        // If the data directory has no version file, look for one in the agent's folder.
        var version = ReadVersionFile(data) ?? ReadVersionFile(data + ".ocf");

        // Prefer the programs of the layout that owns the data directory, then those of the data's version, then the
        // newest. A search that finds no layout returns a default tuple, whose Paths is null.
        var owningLayout = layouts.Find(each => each.Paths.Data == data).Paths;
        var sameVersionLayout = layouts.Find(each => MatchesVersion(each.Version, version)).Paths;
        var newestLayout = layouts.FirstOrDefault().Paths;
        var programs = options.ProgramsDirectory ?? owningLayout?.Programs ?? sameVersionLayout?.Programs
            ?? newestLayout?.Programs ?? "/usr/bin";
        var config = options.ConfigPath ?? FindOriginalConfig(data) ?? FindDefaultConfig(data, root);
        return new ServerPaths(programs, data, config);

        static bool MatchesVersion(int layoutVersion, int? required) =>
            required is null || required == layoutVersion || layoutVersion == AnyVersion;
    }

    /// <summary>
    /// Records the path of the configuration file if it is in an unusual place. Only <c>postmaster.opts</c> names that
    /// path, and the agent's first start overwrites that file.
    /// </summary>
    public void RememberConfig()
    {
        if (Config == FindOriginalConfig(Data) && Config != FindDefaultConfig(Data, root: ""))
            ServerFiles.WriteIfChanged(InAgentFolder("config"), Config);
    }

    /// <summary>Returns the major version that <c>postgres --version</c> prints; null if it prints none.</summary>
    public static int? QueryProgramVersion(ServerPrograms programs) =>
        ServerOptions.ParseNumber(
            MajorVersionPattern().Match(programs.Run("postgres", "--version")[^1]).Groups[1].Value);

    /// <summary>Checks that the programs are installed and have a suitable version.</summary>
    /// <param name="requiredVersion">The required major version; null for any that the agent supports.</param>
    /// <returns>The major version of the programs.</returns>
    public int CheckPrograms(int? requiredVersion)
    {
        var missingProgram = ServerPrograms.RequiredPrograms.FirstOrDefault(each => !File.Exists($"{Programs}/{each}"));
        if (missingProgram is not null)
            throw new AgentException(
                AgentError.NotInstalled, $"{Programs} lacks {missingProgram}: install it, or correct 'bindir'");
        var installedVersion = QueryProgramVersion(new ServerPrograms(this));
        var isRequiredVersion = requiredVersion is null || requiredVersion == installedVersion;
        if (installedVersion is >= OldestVersion and { } version && isRequiredVersion) return version;
        throw new AgentException(
            AgentError.InvalidHere,
            $"{Programs} has PostgreSQL {installedVersion}: install version "
            + (requiredVersion is null ? $"{OldestVersion} or later" : $"{requiredVersion}"));
    }

    /// <summary>Returns the major version in the folder's <c>PG_VERSION</c> file; null if there is none.</summary>
    public static int? ReadVersionFile(string folder) =>
        ServerOptions.ParseNumber(ServerFiles.ReadIfAccessible($"{folder}/PG_VERSION").Trim());

    /// <summary>
    /// Chooses the default data directory. One that this resource already runs is preferred, so that installing a newer
    /// version does not switch the agent away from its data.
    /// </summary>
    private static string ChooseDefaultData(List<ServerPaths> layouts, string resource)
    {
        if (layouts.Count == 0)
            throw new AgentException(
                AgentError.NotInstalled, "PostgreSQL is in no usual place: install it, or set 'bindir' and 'pgdata'");
        var lastStarted = layouts.Where(each => each.Owner != "" && each.Owner == resource)
            .MaxBy(each => File.GetLastWriteTimeUtc(each.OwnerFile));
        if (lastStarted is not null) return lastStarted.Data;
        var layoutsWithData = layouts.FindAll(each => each.HasData);
        if (layoutsWithData is [var first, var second, ..])
            throw new AgentException(
                AgentError.InvalidHere,
                $"{first.Data} and {second.Data} both have a database: set 'version' or 'pgdata'");
        return layoutsWithData.FirstOrDefault(layouts[0]).Data;
    }

    /// <summary>
    /// Lists the known installation layouts on this machine. Red Hat's own package has no version in its paths, and is
    /// listed with <c>AnyVersion</c>. A layout whose package was removed still counts if the agent has run it, because
    /// a stop must find its server.
    /// </summary>
    private static IEnumerable<(int Version, ServerPaths Paths)> ListLayouts(string root)
    {
        string[] parents = ["/usr/lib/postgresql", "/var/lib/postgresql", "/var/lib/pgsql"];
        var versionFolders = parents.SelectMany(each => ListFolders(root + each, "*"))
            .Concat(ListFolders($"{root}/usr", "pgsql-*"));
        // Each folder's name ends with the version, as in /usr/lib/postgresql/16 and /usr/pgsql-16.
        var versions = versionFolders.Select(each => ServerOptions.ParseNumber(each.Split('/', '-')[^1]))
            .OfType<int>().Distinct();
        // Each version may be in Debian's layout, or in that of the PostgreSQL project's packages for Red Hat.
        return versions.SelectMany(version => new (int Version, ServerPaths Paths)[]
            {
                (version, new($"{root}/usr/lib/postgresql/{version}/bin", DebianData(version), Config: "")),
                (version, new($"{root}/usr/pgsql-{version}/bin", $"{root}/var/lib/pgsql/{version}/data", Config: "")),
            })
            .Append((Version: AnyVersion, Paths: new($"{root}/usr/bin", $"{root}/var/lib/pgsql/data", Config: "")))
            .Where(each => File.Exists($"{each.Paths.Programs}/postgres") || each.Paths.Owner != "");

        string DebianData(int version) => ReadDataDirectory($"{root}/etc/postgresql/{version}/main/postgresql.conf")
            ?? $"{root}/var/lib/postgresql/{version}/main";
    }

    private static string[] ListFolders(string parent, string pattern) =>
        Directory.Exists(parent) ? Directory.GetDirectories(parent, pattern, new EnumerationOptions()) : [];

    /// <summary>
    /// Returns the configuration file with which the server ran before the agent adopted it; null if that is unknown.
    /// </summary>
    private static string? FindOriginalConfig(string data)
    {
        var paths = new ServerPaths(Programs: "", data, Config: "");
        // Once the agent has started this copy, only the file that RememberConfig has written still has the path.
        var config =
            paths.Owner == ""
                ? FindConfigOfLastStart(data)
                : ServerFiles.ReadIfAccessible(paths.InAgentFolder("config"));
        return File.Exists(config) ? config : null;
    }

    /// <summary>
    /// Returns the configuration file of the last start, from the arguments in <c>postmaster.opts</c>. Returns null if
    /// the data was moved or copied since, because they then name the configuration of another folder.
    /// </summary>
    private static string? FindConfigOfLastStart(string data)
    {
        var arguments = ServerFiles.ReadIfAccessible($"{data}/postmaster.opts");
        var folder = Path.TrimEndingDirectorySeparator(FolderArgumentPattern().Match(arguments).Groups[1].Value);
        // Without a config_file argument, the server has read the file in the folder that -D names.
        var config = ConfigArgumentPattern().Match(arguments) is { Success: true } match
            ? match.Groups[1].Value
            : $"{folder}/postgresql.conf";
        var isGeneratedByAgent = config.Contains(".ocf/");
        if (isGeneratedByAgent) return null;
        var configuredData = ReadDataDirectory(config) ?? folder;
        return configuredData == data ? config : null;
    }

    /// <summary>
    /// Returns the file under <c>/etc/postgresql</c> that names that data directory, as on Debian, or else the file
    /// inside the directory.
    /// </summary>
    private static string FindDefaultConfig(string data, string root)
    {
        var configInData = $"{data}/postgresql.conf";
        var wasStartedByAgent =
            File.Exists(configInData) && new ServerPaths(Programs: "", data, configInData).Owner != "";
        var debianConfigs = ListFolders($"{root}/etc/postgresql", "*").SelectMany(each => ListFolders(each, "*"))
            .Select(each => $"{each}/postgresql.conf");
        return debianConfigs.FirstOrDefault(each => ReadConfiguredData(each) == data, configInData);

        // For compatibility with release 0.4.0, includes are ignored once the agent has started a copy. That release
        // did not follow includes. If only an included file named the data directory, it did not find Debian's
        // configuration, and started the copy with configInData. Such a copy must go on using configInData.
        string? ReadConfiguredData(string config) =>
            wasStartedByAgent ? ReadDataDirectoryWithoutIncludes(config) : ReadDataDirectory(config);
    }

    /// <summary>
    /// Returns the <c>data_directory</c> that a configuration file or its includes set; null if there is no absolute
    /// one.
    /// </summary>
    private static string? ReadDataDirectory(string? config) =>
        config is null ? null : GetDataDirectory(ConfigurationText.Read(config));

    /// <summary>Like <see cref="ReadDataDirectory"/>, but does not follow includes.</summary>
    private static string? ReadDataDirectoryWithoutIncludes(string config) =>
        GetDataDirectory([.. ConfigurationText.Parse(ServerFiles.ReadIfAccessible(config))]);

    private static string? GetDataDirectory(List<Assignment> settings) =>
        settings.ValueOf("data_directory") is ['/', ..] data
            ? Path.TrimEndingDirectorySeparator(data)
            : null;

    /// <summary>Captures the 16 of <c>postgres (PostgreSQL) 16.4</c>.</summary>
    [GeneratedRegex(@"\) (\d+)")]
    private static partial Regex MajorVersionPattern();

    /// <summary>Captures the folder of <c>"-D" "/path"</c> or <c>"-D/path"</c> in <c>postmaster.opts</c>.</summary>
    [GeneratedRegex("\"-D(?:\" \")?(/[^\"]*)\"")]
    private static partial Regex FolderArgumentPattern();

    /// <summary>Captures the path of the <c>config_file</c> argument in <c>postmaster.opts</c>.</summary>
    [GeneratedRegex("\"(?:--|-c)?config[-_]file=(/[^\"]*)\"")]
    private static partial Regex ConfigArgumentPattern();
}
