using Ocf.PostgreSql;

namespace Ocf.Tests;

/// <summary>An unused database is replaced by a copy of another, so nothing of a user's may pass for unused.</summary>
[Slow, Needs(Need.Databases)]
public sealed class DataFolderTests
{
    /// <summary>Only the first two add a file; the others are rows of catalogs.</summary>
    private static readonly string[] Uses =
    [
        "create table public.t (i int)", "create database d", "create role r", "create schema s",
        "create view public.v as select 1", "create function public.f() returns int return 1",
        "select lo_from_bytea(0, 'a')", "select lo_create(42)",
    ];

    [Fact]
    public void Debians_database_is_unused_until_it_has_an_object_of_a_user() => Compare(TestServer.Debians);

    [Fact, ReleaseOnly, Needs(Need.NewestPostgreSql)]
    public void The_newest_database_is_unused_until_it_has_an_object_of_a_user() =>
        Compare(TestMachine.NewestPostgreSql);

    private static void Compare(string programs)
    {
        using var server = new TestServer(programs);
        var (data, unused) = (server.Paths.Data, $"{server.Paths.Data}-unused");
        Assert.True(new DataFolder(server.Paths).IsPristine);

        // Autovacuum does this within a minute after a package has started its server.
        Assert.True(IsUnusedAfter(server, "vacuum analyze"));
        Assert.True(ControlFile.Read(server.Paths).NumberOf("Latest checkpoint's NextOID") > 16384);
        server.Run("cp", "-a", data, unused);
        foreach (var use in Uses)
        {
            Assert.False(IsUnusedAfter(server, use), use);
            Directory.Delete(data, recursive: true);
            server.Run("cp", "-a", unused, data);
        }

        // After a crash the new rows may be only in the WAL.
        server.Start();
        server.Query("create role r");
        server.Crash();
        Assert.False(new DataFolder(server.Paths).IsPristine);
    }

    private static bool IsUnusedAfter(TestServer server, string statement)
    {
        server.Start();
        server.Query(statement);
        server.Control("stop");
        return new DataFolder(server.Paths).IsPristine;
    }
}
