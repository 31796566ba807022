namespace Ocf.Tests;

/// <summary>
/// <c>ocf transaction crash-test --real</c>: transactions over a real PostgreSQL, a real MariaDB and the store of a
/// node, in which everything that takes part is killed. Each victim dies at two moments, and each moment has a victim.
/// </summary>
[Collection(typeof(AloneCollection))]
[Needs(Need.Databases)]
[Slow]
public sealed class CrashMatrixTests
{
    /// <summary>All stores end in the same way, and nothing is left prepared.</summary>
    [Fact]
    public async Task Whatever_is_killed_the_stores_agree()
    {
        using var test = new OcfProgram("transaction", "crash-test", "--real", "--every", "6");
        Assert.True(await test.EndAsync(seconds: 600) == 0, test.ToString());
        Assert.Contains("program is killed before the prepare in postgresql: rolled back", test.Output);
        Assert.Contains("node c is killed after the commit in node:b: committed", test.Output);
        Assert.Contains("\n12 crashes: ", test.Output);
    }
}
