using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Ocf.Client;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// The agent's parameters that concern the server. Each is validated only when it is read, so an invalid one does not
/// fail a stop that does not need it.
/// </summary>
/// <param name="getValue">Returns the configured text of a parameter, or its default.</param>
internal sealed partial class ServerOptions(Func<ResourceParameter, string> getValue)
{
    private static readonly ResourceParameter
        VersionParameter = new("version", "The major version, if several are installed", Default: ""),
        ProgramsParameter = new(
            "bindir", "The folder of postgres and pg_rewind, if it is not the usual one", Default: ""),
        DataParameter = new("pgdata", "The data directory, if it is not the usual one", Default: "", IsUnique: true),
        ConfigParameter = new("config", "The path of postgresql.conf, if it is not the usual one", Default: ""),
        PortParameter = new("port", "The port of all copies", "5432", IsUnique: true),
        UserParameter = new("user", "The system user of the server, and its superuser role", "postgres"),
        SlotParameter = new("slot_size", "The most WAL that is kept for an absent copy", "4GB", IsReloadable: true),
        ClientsParameter = new(
            "clients", "Networks whose clients may log in by password", Default: "", IsReloadable: true),
        WalParameter = new(
            "waldir", "The folder for the WAL, if it is not in the data directory", Default: "", IsUnique: true),
        SettingsParameter = CreateReloadable("settings", "Lines of postgresql.conf for all copies"),
        HbaRulesParameter = CreateReloadable("pg_hba", "Lines of pg_hba.conf for all copies"),
        StanzaParameter =
            CreateReloadable(DatabaseSettings.StanzaKey, "The stanza of pgBackRest that has WAL and backups"),
        RestoreParameter =
            CreateReloadable(DatabaseSettings.RestoreKey, "Copies the file %f from the WAL archive to %p"),
        BackupParameter =
            CreateReloadable(DatabaseSettings.BackupKey, "Unpacks the last base backup before %t into %d"),
        SslParameter = CreateReloadable("sslmode", "How a copy checks another: require, verify-ca or verify-full"),
        RootCertificateParameter = CreateReloadable("sslrootcert", "The certificate of the authority for that check");

    public static ResourceParameter[] Parameters =>
    [
        VersionParameter, ProgramsParameter, DataParameter, ConfigParameter, PortParameter, UserParameter,
        SlotParameter, ClientsParameter, WalParameter, SettingsParameter, HbaRulesParameter, StanzaParameter,
        RestoreParameter, BackupParameter, SslParameter, RootCertificateParameter,
    ];

    /// <summary>The major version; null if it is to be detected.</summary>
    public int? Version => ParseNumber(ReadValidated(
        VersionParameter, text => text == "" || ParseNumber(text) >= ServerPaths.OldestVersion,
        $"a major version from {ServerPaths.OldestVersion} on"));

    /// <summary>The folder of PostgreSQL's executables; null if it is to be detected.</summary>
    public string? ProgramsDirectory => ReadPath(ProgramsParameter);

    /// <summary>The data directory; null if it is to be detected.</summary>
    public string? DataDirectory => ReadPath(DataParameter);

    /// <summary>The path of <c>postgresql.conf</c>; null if it is to be detected.</summary>
    public string? ConfigPath => ReadPath(ConfigParameter);

    public string Port =>
        ReadValidated(PortParameter, text => ParseNumber(text) is >= 1 and <= 65535, "a number from 1 to 65535");

    public string User => ReadValidated(UserParameter, NamePattern().IsMatch, "the name of a user, such as postgres");

    /// <summary>The most WAL that a replication slot keeps for an absent copy, such as <c>4GB</c>.</summary>
    public string SlotSize =>
        ReadValidated(SlotParameter, SizePattern().IsMatch, "a size in MB, GB or TB, such as 4GB");

    public string[] Clients => SplitList(ReadValidated(
        ClientsParameter, text => SplitList(text).All(each => IPNetwork.TryParse(each, out _)),
        "networks with their prefix lengths, such as '10.0.0.0/24 fd00::/64'"));

    /// <summary>The folder for the WAL; null if the WAL is in the data directory.</summary>
    public string? WalDirectory => ReadPath(WalParameter);

    public string Settings => getValue(SettingsParameter);

    /// <summary>
    /// The lines for <c>pg_hba.conf</c>. Lines that are continued with a backslash are joined, because the agent
    /// appends a marker comment to each line, and a continued line cannot have one.
    /// </summary>
    public string[] HbaRules
    {
        get
        {
            var text = getValue(HbaRulesParameter).ReplaceLineEndings("\n").Replace("\\\n", "").TrimEnd();
            return text == "" ? [] : text.Split('\n');
        }
    }

    /// <summary>The name of pgBackRest's configuration for this database; empty if pgBackRest is not used.</summary>
    public string Stanza =>
        ReadValidated(StanzaParameter, text => text == "" || NamePattern().IsMatch(text), "a name, such as main");

    public string RestoreCommand => ReadValidated(
        RestoreParameter, text => text == "" || (text.Contains("%f") && text.Contains("%p")),
        "a command with %f and %p, such as 'cp /archive/%f %p'");

    public string BackupCommand => ReadValidated(
        BackupParameter, text => text == "" || text.Contains("%d"),
        "a command with %d, such as 'tar -xf /archive/base.tar -C %d'");

    /// <summary>
    /// The <c>sslmode</c> of connections between copies; empty for the default. The two modes that verify the server
    /// need a <see cref="RootCertificate"/>, and that in turn needs one of them.
    /// </summary>
    public string SslMode => ReadValidated(
        SslParameter, text => RootCertificate is null ? text is "" or "require" : text is "verify-ca" or "verify-full",
        "require, or together with 'sslrootcert' verify-ca or verify-full");

    /// <summary>The path of the certificate authority's certificate; null if there is none.</summary>
    public string? RootCertificate => ReadPath(RootCertificateParameter);

    public bool AreValid
    {
        get
        {
            try
            {
                Validate();
                return true;
            }
            catch (AgentException)
            {
                return false;
            }
        }
    }

    /// <summary>Throws an <c>AgentException</c> if any parameter is invalid.</summary>
    public void Validate()
    {
        // Reading a property validates its parameter.
        _ = (Version, ProgramsDirectory, DataDirectory, ConfigPath, Port, User, SlotSize, Clients);
        _ = (WalDirectory, Stanza, RestoreCommand, BackupCommand, SslMode);
        // The agent writes some server settings itself, and the operator must not set those.
        if (ServerSettings.ParseSettingNames(Settings).FirstOrDefault(ServerSettings.IsOwned) is { } reservedName)
            throw new AgentException(
                AgentError.NotConfigured,
                $"the agent sets {reservedName} itself: remove it from 'settings'"
                + (reservedName is "port" or "restore_command" ? ", and give the parameter of that name" : ""));
    }

    /// <summary>Parses a non-negative integer; returns null for any other text.</summary>
    public static int? ParseNumber(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static ResourceParameter CreateReloadable(string name, string description) =>
        new(name, description, Default: "", IsReloadable: true);

    private static string[] SplitList(string list) => list.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns the normalized path; null if the parameter is not set.</summary>
    private string? ReadPath(ResourceParameter parameter)
    {
        // The pattern accepts an empty text, or a slash with at least one more character.
        var path = ReadValidated(
            parameter, text => text is "" or ['/', _, ..] && !text.Any(char.IsControl), "an absolute path");
        return path == "" ? null : Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
    }

    /// <summary>Returns the text of a parameter, or throws if it is invalid.</summary>
    /// <param name="expectation">Describes the valid values, for the error message.</param>
    private string ReadValidated(ResourceParameter parameter, Func<string, bool> isValid, string expectation)
    {
        var text = getValue(parameter);
        if (isValid(text)) return text;
        throw new AgentException(AgentError.NotConfigured, $"the parameter '{parameter.Name}' must be {expectation}");
    }

    [GeneratedRegex(@"^[\w.-]{1,63}\z")]
    private static partial Regex NamePattern();

    /// <summary>Matches a positive size of up to six digits in MB or GB, or up to three in TB.</summary>
    [GeneratedRegex(@"^[1-9]([0-9]{0,5}[MG]|[0-9]{0,2}T)B\z")]
    private static partial Regex SizePattern();
}
