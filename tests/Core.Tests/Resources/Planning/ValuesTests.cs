using CsCheck;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests.Resources;

public sealed class ValuesTests
{
    private static readonly Gen<KeyValuePair<string, string>[]> AnyBlock = Gen.Select(
        Gen.Char['a', 'e'], Gen.Int[0, 9], (name, value) => KeyValuePair.Create($"{name}", $"{value}")).Array[0, 4];

    /// <summary>Values share the array of a block that is in order, so no later block may be added to that.</summary>
    [Fact]
    public void The_first_value_of_each_name_counts_and_no_block_changes() => AnyBlock.Array[0, 3].Sample(blocks =>
    {
        var written = blocks.SelectMany(block => block).ToArray();
        var values = blocks.Aggregate(default(Values), (known, block) => known.WithFallback(block));
        var first = written.DistinctBy(pair => pair.Key).OrderBy(pair => pair.Key, StringComparer.Ordinal).ToArray();
        Assert.Equal(first, values.All);
        Assert.All(first, pair => Assert.Equal(pair.Value, values[pair.Key]));
        Assert.Null(values["f"]);
        Assert.Equal(written, blocks.SelectMany(block => block));
    });
}
