using Ocf.Nodes;

namespace Ocf.Tests;

public sealed class PromiseMemoryTests
{
    private static readonly PromiseMemory Snapshot = PromiseMemory.ForNewStore(49).WithPromise(new PromiseMark(100, 5));

    [Theory]
    [InlineData(40, 3, false)]
    [InlineData(49, 3, false)]
    [InlineData(50, 3, true)]
    [InlineData(100, 4, false)]
    [InlineData(100, 5, false)]
    [InlineData(100, 6, true)]
    [InlineData(200, 7, true)]
    [InlineData(300, 9, false)]
    public void Later_promises_of_a_restored_store_hide_no_lost_one(ulong incarnation, ulong epoch, bool isLost)
    {
        Assert.Equal(
            isLost, Snapshot.WithPromise(new PromiseMark(300, 9)).LacksPromise(new PromiseMark(incarnation, epoch)));
    }

    [Fact]
    public void A_node_that_has_caught_up_answers_for_no_earlier_disk()
    {
        Assert.False(Snapshot.ResetTo(new PromiseMark(300, 9)).LacksPromise(new PromiseMark(200, 50)));
    }

    [Fact]
    public void A_peer_that_was_away_for_many_restarts_takes_no_vote()
    {
        var memory = Snapshot;
        for (ulong restart = 1; restart <= 3 * PromiseMemory.MaxOwnMarks; restart++)
            memory = memory.WithPromise(new PromiseMark(100 + restart, 5 + restart));

        Assert.Equal(PromiseMemory.MaxOwnMarks, memory.Own.Count);
        Assert.False(memory.LacksPromise(new PromiseMark(100, 5)));
    }
}
