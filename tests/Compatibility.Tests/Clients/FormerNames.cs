using Ocf.Hosting;

namespace Ocf.Tests;

/// <summary>The names by which the tests of earlier releases call today's fixtures and internal types.</summary>
internal static class FormerNames
{
    public static Task SayAsync(this RawClient client, byte[] bytes) => client.SendAsync(bytes);

    public static Task<ClientTold?> HearAsync(this RawClient client) => client.ReceiveAsync();

    extension(DatabaseServer)
    {
        public static DatabaseServer PostgreSql(string folder, params string[] launcher) =>
            DatabaseServer.DefinePostgreSql(folder, launcher);

        public static DatabaseServer MariaDb(string folder, params string[] launcher) =>
            DatabaseServer.DefineMariaDb(folder, launcher);
    }
}
