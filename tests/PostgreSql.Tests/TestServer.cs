using Ocf.PostgreSql;

namespace Ocf.Tests;

/// <summary>A real PostgreSQL with segments of 1 MB, which listens only on a socket in its folder.</summary>
internal sealed class TestServer : IDisposable
{
    private readonly TemporaryFolder _root = new();

    public TestServer(string programs)
    {
        Paths = new ServerPaths(programs, _root.At("data"), _root.At("data/postgresql.conf"));
        Directory.CreateDirectory(Paths.AgentFolder);
        if (Environment.IsPrivilegedProcess) new ServerPrograms(Paths).Run("chown", "-R", "postgres", _root.Path);
        Run("initdb", "--no-sync", "--wal-segsize=1", "--auth=trust", "-U", "postgres", "-D", Paths.Data);
        File.AppendAllText(Paths.Config, $"""
            listen_addresses = ''
            unix_socket_directories = '{_root.Path}'
            shared_buffers = 2MB
            autovacuum = off
            fsync = off
            wal_keep_size = 64MB

            """);
    }

    public static string Debians => Directory.GetDirectories("/usr/lib/postgresql").Max() + "/bin";

    public ServerPaths Paths { get; }

    public void Start(string options = "") => Control("start", "-l", Paths.Log, "-o", options);

    public void Control(params string[] arguments) => Run(["pg_ctl", "-t", "600", "-D", Paths.Data, .. arguments]);

    public void Crash() => Control("stop", "-m", "immediate");

    public List<string[]> Query(string statements)
    {
        using var session = SqlSession.Open(new Postmaster(Paths).Socket, "postgres", TimeSpan.FromMinutes(10));
        return session.Query(statements);
    }

    public void Dispose()
    {
        new Postmaster(Paths).Stop(TimeSpan.Zero);
        _root.Dispose();
    }

    public void Run(params string[] command) => new ServerPrograms(Paths).Run(
    [
        .. Environment.IsPrivilegedProcess ? ["setpriv", "--reuid=postgres"] : Array.Empty<string>(),
        "env", "--chdir=/", .. command,
    ]);
}
