using Ocf.PostgreSql;

namespace Ocf.Tests;

public sealed class CarriedFilesTests
{
    [Fact]
    public void A_nodes_settings_replace_those_of_the_primary_and_yield_to_included_files()
    {
        var primarys = CarriedFiles.WithSettings("port = 5433\n#include 'x'\ninclude_dir = 'conf.d'", "jit = on\n");
        Assert.Equal(
            ["port = 5433", "jit = off", "include_dir = 'conf.d'"],
            CarriedFiles.WithSettings(primarys, "jit = off\n").Split('\n').Where(line => line is [not '#', ..]));
    }
}
