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
        $"'{name}' must be", Assert.Throws<AgentException>(ContextOf($"{name}={value}").Options.Check).Message);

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
