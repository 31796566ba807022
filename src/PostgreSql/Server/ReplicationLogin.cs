using System.Net;
using System.Security.Cryptography;
using System.Text;

namespace Ocf.PostgreSql;

/// <summary>
/// Sets up the login with which copies connect to each other: a dedicated role that authenticates by SCRAM. Programs
/// read the password from a file, and the server gets only its verifier.
/// </summary>
internal sealed class ReplicationLogin(string password)
{
    public const string Role = "ocf_replicator";

    /// <summary>
    /// Ends each line that the agent adds to <c>pg_hba.conf</c>, so that it can replace those lines later.
    /// </summary>
    private const string LineMarker = " # by Ocf";

    private readonly string _verifier = ComputeVerifier(Encoding.UTF8.GetBytes(password));

    public static string NewPassword() => RandomNumberGenerator.GetHexString(64, lowercase: true);

    /// <summary>
    /// Returns the connection string for another copy. Its timeouts make both ends give up on a machine that has lost
    /// power. Otherwise, when the primary terminates the WAL sender of such a machine to free its replication slot, the
    /// sender would try for 15 minutes to send its last message, and block all checkpoints meanwhile.
    /// </summary>
    public static string BuildConnectionString(CopyNode node, ServerOptions options, ServerPaths paths) =>
        $"host={string.Join(',', node.Addresses)} port={options.Port} user={Role} dbname=postgres gssencmode=disable "
        + (options.SslMode == "" ? "" : $"sslmode={options.SslMode} ")
        + (options.RootCertificate is { } file ? $"sslrootcert={ServerSettings.Quote(file)} " : "")
        + $"passfile={ServerSettings.Quote(paths.InAgentFolder("pgpass"))} connect_timeout=5 "
        + "keepalives_idle=4 keepalives_interval=2 keepalives_count=3 tcp_user_timeout=10000 "
        + "options=--tcp_user_timeout=20000";

    /// <summary>
    /// Returns <c>pg_hba.conf</c> with the agent's lines added. The first matching line wins, so the agent's lines come
    /// first, then those of the cluster file, then the node's own, and those for clients last.
    /// </summary>
    /// <param name="hbaText">The bytes of the file, each as one character.</param>
    /// <param name="allowsUpgradeLogins">Whether <c>pg_upgrade</c> must be able to log in to every database.</param>
    public static string AddHbaRules(string hbaText, CopyContext context, bool allowsUpgradeLogins = false)
    {
        string[] leadingRules =
        [
            $"local {(allowsUpgradeLogins ? "all" : "postgres")} \"{context.Options.User}\" peer",
            .. context.Nodes.SelectMany(each => each.Addresses).Select(FormatHbaAddress).Distinct()
                .Select(each => $"host replication,postgres {Role} {each} scram-sha-256"),
            $"host replication,all {Role} all reject",
            // Convert the lines to the representation of the file: one character for each byte of UTF-8.
            .. context.Options.HbaRules.Select(line => Encoding.Latin1.GetString(Encoding.UTF8.GetBytes(line))),
        ];
        var nodeRules =
            hbaText.TrimEnd('\n').Split('\n').Where(line => !line.EndsWith(LineMarker, StringComparison.Ordinal));
        var clientRules = context.Options.Clients.Select(each => $"host all all {each} scram-sha-256{LineMarker}");
        return string.Join('\n', [.. leadingRules.Select(each => each + LineMarker), .. nodeRules, .. clientRules, ""]);
    }

    /// <summary>Writes the password file, in the format of <c>.pgpass</c>.</summary>
    public void WriteFile(ServerPaths paths) => ServerFiles.WriteIfChanged(
        paths.InAgentFolder("pgpass"), $"*:*:*:{Role}:{password.Replace(@"\", @"\\").Replace(":", @"\:")}\n");

    /// <summary>
    /// Creates or corrects the replication role on a primary. The granted functions are those that the manual of
    /// <c>pg_rewind</c> lists, and one for <see cref="WalFetch"/>.
    /// </summary>
    /// <param name="isSuperuser">
    /// Makes the role a superuser. Set only while a rewind needs a reserved connection.
    /// </param>
    public void EnsureRole(Func<string, List<string[]>> query, bool isSuperuser = false)
    {
        var found = query($"""
            select rolpassword, rolcanlogin and rolreplication and rolsuper = {isSuperuser} and rolconnlimit < 0
                and coalesce(rolvaliduntil = 'infinity', true) and has_database_privilege(oid, 'postgres', 'connect')
                and has_function_privilege(oid, 'pg_switch_wal()', 'execute')
            from pg_authid where rolname = '{Role}'
            """);
        // The first column is the stored verifier, and the second is true ("t") if all other attributes are right.
        if (found is [[var verifier, "t"]] && verifier == _verifier) return;
        if (isSuperuser) ServerLog.Write($"{Role} is a superuser during a rewind, as clients use all connections");
        query($"""
            {(found is [] ? "create" : "alter")} role {Role} login replication password '{_verifier}'
                {(isSuperuser ? "superuser" : "nosuperuser")} connection limit -1 valid until 'infinity';
            alter role {Role} set synchronous_commit = local;
            alter role {Role} set statement_timeout = 0;
            grant connect on database postgres to {Role};
            grant pg_checkpoint to {Role};
            grant execute on function pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_switch_wal(),
                pg_read_binary_file(text), pg_read_binary_file(text, bigint, bigint, boolean) to {Role}
            """);
    }

    /// <summary>
    /// Returns the address field for <c>pg_hba.conf</c>. A host name becomes <c>all</c>, because it would make each
    /// login depend on reverse DNS.
    /// </summary>
    private static string FormatHbaAddress(string address) =>
        IPAddress.TryParse(address, out var parsed) ? $"{parsed}/{parsed.GetAddressBytes().Length * 8}" : "all";

    /// <summary>
    /// Computes the SCRAM verifier (RFC 5802). All nodes derive the same salt, so a new primary need not write before
    /// standbys can follow it.
    /// </summary>
    private static string ComputeVerifier(byte[] secret)
    {
        const int rounds = 4096;
        var salt = HMACSHA256.HashData(secret, "Salt"u8)[..16];
        var salted = Rfc2898DeriveBytes.Pbkdf2(secret, salt, rounds, HashAlgorithmName.SHA256, 32);
        var storedKey = Convert.ToBase64String(SHA256.HashData(HMACSHA256.HashData(salted, "Client Key"u8)));
        var serverKey = Convert.ToBase64String(HMACSHA256.HashData(salted, "Server Key"u8));
        return $"SCRAM-SHA-256${rounds}:{Convert.ToBase64String(salt)}${storedKey}:{serverKey}";
    }
}
