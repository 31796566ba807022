using Ocf.Resources.Scheduling;

namespace Ocf.Tests;

public sealed class WrittenTests
{
    [Theory]
    [InlineData("30", 30_000)]
    [InlineData("5min", 300_000)]
    [InlineData("1h", 3_600_000)]
    [InlineData("P1DT5M", 86_700_000)]
    public void A_duration_is_converted_to_milliseconds(string text, long expected) =>
        Assert.Equal(expected, Written.Milliseconds(text));

    [Theory]
    [InlineData("999999999999999h")]
    [InlineData("999999999999999min")]
    [InlineData("P999999999M999999999M999999999M999999999M")]
    public void A_huge_duration_is_capped_instead_of_overflowing(string text) =>
        Assert.Equal(1_000_000_000_000_000_000, Written.Milliseconds(text));
}
