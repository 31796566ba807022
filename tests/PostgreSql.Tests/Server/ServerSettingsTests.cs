using System.Runtime.CompilerServices;
using Ocf.PostgreSql;

namespace Ocf.Tests;

[Needs(Need.Databases)]
public sealed class ServerSettingsTests
{
    [Fact]
    public void The_manual_judges_each_setting_of_debians_server() => AssertAllJudged(TestServer.Debians);

    [Fact, ReleaseOnly, Needs(Need.NewestPostgreSql)]
    public void The_manual_judges_each_setting_of_the_newest_server() => AssertAllJudged(TestMachine.NewestPostgreSql);

    [Fact, Slow]
    public void The_agents_limits_and_the_last_good_settings_outlast_an_operators_edits()
    {
        using var server = new TestServer(TestServer.Debians);
        var (paths, programs) = (server.Paths, new ServerPrograms(server.Paths));
        File.AppendAllText(paths.Config, @"log_line_prefix = 'it''s \\ %m'" + "\n");
        server.Start("--max_wal_senders=32");
        ServerLimits.WriteNoteForBackups(paths, server.Query);
        server.Query("alter system set work_mem = '7MB'");
        Assert.Equal("32", programs.ReadSetting("max_wal_senders", paths.Config));
        ServerLimits.RemoveNote(paths);
        Assert.Equal(["work_mem = '7MB'"], File.ReadLines(paths.AutoConfig).Where(line => line is not ['#', ..]));

        var settings = new OperatorSettings(paths, () => new ServerOptions(each => each.Default ?? ""));
        settings.Refresh(server.Query);
        Assert.Equal(paths.Config, settings.UsableFile);
        File.AppendAllText(paths.Config, "work_men = 8MB\n");
        settings.Refresh(server.Query);
        Assert.Contains("work_men", settings.Error);
        Assert.Equal(@"it's \ %m", programs.ReadSetting("log_line_prefix", settings.UsableFile));
    }

    /// <summary>A new setting of recovery or replication may break the proof, so each needs a verdict.</summary>
    private static void AssertAllJudged(string programs, [CallerFilePath] string here = "")
    {
        var manual = File.ReadAllText(Path.GetFullPath($"{here}/../../../../docs/reference/postgresql-settings.md"));
        string[] names =
        [
            .. from line in new ServerPrograms(new(programs, "", "")).Run("postgres", "--describe-config")
               let fields = line.Split('\t')
               where fields is [_, _, var part, ..] && (part.Contains("Replication") || part.Contains("Log / Rec")
                   || part.Contains("Log / Archiv"))
               select fields[0],
        ];
        Assert.Contains("recovery_target_time", names);
        Assert.All(names, name => Assert.Contains($"`{name}`", manual));
    }
}
