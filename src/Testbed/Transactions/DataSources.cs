using System.Data.Common;
using MySqlConnector;
using Npgsql;

namespace Ocf.TestbedCli;

/// <summary>
/// Connects to the crash test's database servers, each by the socket in its folder. Connections are not pooled, because
/// the test kills the servers, and a pooled connection would then fail in a later round.
/// </summary>
internal static class DataSources
{
    public static DbDataSource PostgreSql(string folder)
    {
        var builder = new NpgsqlSlimDataSourceBuilder();
        builder.ConnectionStringBuilder.Host = folder;
        builder.ConnectionStringBuilder.Username = "postgres";
        builder.ConnectionStringBuilder.Database = "postgres";
        builder.ConnectionStringBuilder.Pooling = false;
        return builder.Build();
    }

    public static DbDataSource MariaDb(string folder)
    {
        var settings = new MySqlConnectionStringBuilder
        {
            ConnectionProtocol = MySqlConnectionProtocol.UnixSocket,
            Server = $"{folder}/socket",
            SslMode = MySqlSslMode.None,
            UserID = "root",
            Database = "mysql",
            Pooling = false,
        };
        return new MySqlDataSource(settings.ConnectionString);
    }
}
