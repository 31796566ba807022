using Ocf.PostgreSql;
using Ocf.Resources;

namespace Ocf.Tests;

public sealed class TimelineHistoryTests
{
    private static readonly TimelineHistory Upstream =
        WalText.ParseHistory("1\t0/100\treason\n\n# comment\n3\t0/300\treason\n", new(5, 0x500));

    [Theory]
    [InlineData("", 1, 0x80, null)]
    [InlineData("", 1, 0x100, null)]
    [InlineData("", 1, 0x108, 0x100UL)]
    [InlineData("1\t0/80\t", 2, 0x90, 0x80UL)]
    [InlineData("1\t0/100\t", 2, 0x110, 0x100UL)]
    [InlineData("1\t0/100\t", 3, 0x300, null)]
    [InlineData("1\t0/F0\t", 3, 0x200, 0xF0UL)]
    [InlineData("1\t0/100\t\n3\t0/300\t", 5, 0x400, null)]
    [InlineData("1\t0/100\t\n3\t0/300\t", 5, 0x600, 0x500UL)]
    [InlineData("1\t0/100\t\n3\t0/300\t\n5\t0/400\t", 6, 0x410, 0x400UL)]
    public void A_copy_forks_where_its_wal_leaves_the_upstreams(string history, int timeline, ulong end, ulong? fork) =>
        Assert.Equal(fork, WalText.ParseHistory(history, new(timeline, end)).FindDivergenceFrom(Upstream));

    [Fact]
    public void A_history_whose_positions_go_backwards_has_left_an_ancestor() => Assert.Equal(
        [new(1, 0x100), new(2, 0x180), new(5, 0x500)],
        WalText.ParseHistory("1\t0/100\t\n2\t0/200\t\n3\t0/300\t\n4\t0/180\t\n", new(5, 0x500)).Ends);

    [Fact]
    public void The_history_file_of_an_ancestor_is_the_beginning_of_its_descendants() => Assert.Equal(
        "1\t0/100\ta\n\n2\t0/200\tb\n",
        WalText.DeriveAncestorHistoryFile(4, "1\t0/100\ta\n\n2\t0/200\tb\n\n4\t0/300\tc\n"));
}
