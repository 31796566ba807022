using Ocf.PostgreSql;
using Ocf.Client;

namespace Ocf.Tests;

public sealed class ServerPathsTests : IDisposable
{
    private readonly TemporaryFolder _root = new();

    public void Dispose() => _root.Dispose();

    [Theory]
    [InlineData("usr/lib/postgresql/15/bin", "var/lib/postgresql/15/main")]
    [InlineData("usr/pgsql-17/bin", "var/lib/pgsql/17/data")]
    [InlineData("usr/bin", "var/lib/pgsql/data")]
    public void The_layout_of_each_package_is_found(string programs, string data)
    {
        Put($"{programs}/postgres");
        Assert.Equal(new(_root.At(programs), _root.At(data), _root.At($"{data}/postgresql.conf")), Find());
    }

    [Fact]
    public void Debians_configuration_leads_to_its_data_and_back()
    {
        Put("usr/lib/postgresql/15/bin/postgres");
        var config = Put("etc/postgresql/15/main/postgresql.conf", $"data_directory = '{_root.At("big/")}' # moved");
        var expected = new ServerPaths(_root.At("usr/lib/postgresql/15/bin"), _root.At("big"), config);
        Assert.All(
            [Find(), Find($"pgdata={_root.At("big")}"), Find($"config={config}")], it => Assert.Equal(expected, it));
    }

    [Fact]
    public void The_data_directory_may_be_named_in_an_included_file()
    {
        Put("usr/lib/postgresql/15/bin/postgres");
        Put("etc/postgresql/15/main/postgresql.base.conf", $"data_directory = '{_root.At("big")}'");
        var config = Put("etc/postgresql/15/main/postgresql.conf", "include 'postgresql.base.conf'");
        Assert.All([Find(), Find($"pgdata={_root.At("big")}")], found => Assert.Equal(config, found.Config));
    }

    [Fact]
    public void The_configuration_of_the_last_start_counts_and_outlasts_the_adoption()
    {
        Put("usr/bin/postgres");
        var config = Put("srv/pg.conf");
        var data = _root.At("var/lib/pgsql/data");
        Put("var/lib/pgsql/data/postmaster.opts", $"postgres \"-D\" \"{data}\" \"--config-file={config}\"");
        Directory.CreateDirectory(data + ".ocf");
        Find().RememberConfig();
        Put("var/lib/pgsql/data.ocf/resource", "db");
        Put("var/lib/pgsql/data/postmaster.opts");
        Assert.Equal(config, Find().Config);
    }

    [Fact]
    public void Data_that_was_copied_does_not_get_the_configuration_of_its_original()
    {
        Put("usr/bin/postgres");
        Put("original/postgresql.conf");
        Put("var/lib/pgsql/data/postmaster.opts", $"postgres \"-D\" \"{_root.At("original")}\"");
        Assert.Equal(_root.At("var/lib/pgsql/data/postgresql.conf"), Find().Config);
    }

    [Fact]
    public void Two_versions_need_a_choice_unless_the_resource_has_run_one()
    {
        foreach (var version in (string[])["15", "17"])
        {
            Put($"usr/pgsql-{version}/bin/postgres");
            Put($"var/lib/pgsql/{version}/data/PG_VERSION", version);
        }

        Assert.Contains("set 'version'", Assert.Throws<AgentException>(() => Find()).Message);
        Assert.EndsWith("17/data", Find("version=17").Data);
        Put("var/lib/pgsql/15/data.ocf/resource", "db");
        Put("var/lib/pgsql/17/data.ocf/resource", "other");
        File.Delete(_root.At("usr/pgsql-15/bin/postgres"));
        Assert.EndsWith("15/data", Find().Data);
    }

    [Theory]
    [InlineData("version", "14")]
    [InlineData("pgdata", "data")]
    [InlineData("pgdata", "/")]
    [InlineData("port", "65536")]
    [InlineData("slot_size", "-1")]
    [InlineData("slot_size", "4GB\n")]
    [InlineData("clients", "10.0.0.0/24 trust")]
    [InlineData("user", "a\" trust")]
    public void A_wrong_parameter_is_named(string name, string value) => Assert.Contains(
        $"'{name}' must be", Assert.Throws<AgentException>(ContextOf($"{name}={value}").Options.Validate).Message);

    private static CopyContext ContextOf(string parameter) =>
        new(["OCF_RESOURCE_INSTANCE=db", $"OCF_RESKEY_{parameter}"]);

    private ServerPaths Find(string parameter = "") => ServerPaths.Find(ContextOf(parameter), _root.Path);

    private string Put(string name, string text = "")
    {
        new FileInfo(_root.At(name)).Directory?.Create();
        File.WriteAllText(_root.At(name), text);
        return _root.At(name);
    }
}
