using Ocf.PostgreSql;

namespace Ocf.Tests;

/// <summary>PostgreSQL judges the reader of its configuration.</summary>
[Slow, Needs(Need.Databases)]
public sealed class ConfigurationTextTests
{
    [Fact]
    public void It_finds_the_lines_that_the_server_finds()
    {
        using var server = new TestServer(TestServer.Debians);
        var folder = Directory.CreateDirectory(server.Paths.InData("conf.d")).FullName;
        File.WriteAllText($"{folder}/b.conf", "work_mem 5MB # no equals sign\r\ninclude_if_exists = 'absent.conf'\r\n");
        File.WriteAllText($"{folder}/a.conf", "\tWork_Mem=6MB\n#jit = off\ninclude '../more'\n");
        File.WriteAllText($"{folder}/.hidden.conf", "jit = off\n");
        File.WriteAllText($"{folder}/other.txt", "jit = off\n");
        File.WriteAllText(
            server.Paths.InData("more"), @"my.text = 'it''s \'#\\ \101\tü' # 'comment'" + "\nmy.empty = ''");
        File.AppendAllText(server.Paths.Config, "include_dir 'conf.d'\nrandom_page_cost = 1.5\n");
        server.Start();
        Assert.Equal(
            server.Query("select name, setting from pg_file_settings order by seqno").Select(row => (row[0], row[1])),
            ConfigurationText.Read(server.Paths.Config).Select(line => (line.Name, line.Value)));
    }
}
