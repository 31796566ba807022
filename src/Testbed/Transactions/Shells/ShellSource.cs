using System.Data.Common;

namespace Ocf.Cli;

/// <summary>
/// A database that is reached through its own shell, <c>psql</c> or <c>mariadb</c>. The stores of <c>Ocf.Client</c> run
/// over it unchanged, and the program that every node runs needs no provider for a test.
/// </summary>
/// <param name="Command">Starts the shell, which prints rows with tabs between their columns and nothing else.</param>
/// <param name="Echo">Has the shell print a word, also when its server is lost.</param>
/// <param name="StateMark">What stands before the SQLSTATE in the line of an error.</param>
internal sealed record SqlShell(string[] Command, string Echo, string StateMark)
{
    public static SqlShell PostgreSql(string folder) => new(
        ["psql", "-XqAt", "-F", "\t", "-v", "VERBOSITY=verbose", "-h", folder, "-p", "5432", "postgres", "postgres"],
        @"\echo", ":  ");

    public static SqlShell MariaDb(string folder) => new(
        [
            "mariadb", "--no-defaults", $"--socket={folder}/socket", "--user=root", "--batch", "--raw", "--unbuffered",
            "--skip-column-names", "--force", "--skip-reconnect", "mysql",
        ],
        @"\! echo", " (");
}

/// <summary>Each connection is a process of the shell.</summary>
internal sealed class ShellSource(SqlShell shell) : DbDataSource
{
    public override string ConnectionString => string.Join(' ', shell.Command);

    protected override DbConnection CreateDbConnection() => new ShellConnection(shell);
}

/// <summary>The database has refused a statement, or is lost.</summary>
internal sealed class ShellException(string message, string state) : DbException(message)
{
    public override string SqlState => state;
}
