using Microsoft.Extensions.Time.Testing;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Tests;

/// <summary>A new member whose donor of the state lives and never reads.</summary>
public sealed class StateWaitTests : IDisposable
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan StateTimeout = TimeSpan.FromSeconds(5);
    private static readonly GroupOptions Keeping = new() { State = () => new byte[] { 7 } };

    private readonly FakeTimeProvider _time = new();
    private readonly LocalNode _local = new LocalNode().Start();

    private Cluster Cluster => new(_local.Socket);

    public void Dispose() => _local.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_wait_ends_with_the_name_of_the_donor_and_the_member_leaves(bool hasHandler)
    {
        await using var donor = await JoinFirstAsync();
        var options = Keeping with
        {
            StateTimeout = StateTimeout, Time = _time, Handler = hasHandler ? (_, _) => { } : null,
        };
        await using var joiner = await Cluster.JoinAsync("g", options);
        await joiner.SendAsync("is in");
        await joiner.SendAsync("has asked the donor");
        var refusal = RefusalOf(joiner);
        while (await Task.WhenAny(refusal, Task.Delay(10)) != refusal) _time.Advance(StateTimeout);
        var refused = await refusal;
        Assert.Equal(RefusalReason.TryAgain, refused.Reason);
        Assert.Contains($"{donor.Own?.Id} on {donor.Own?.Node} has not given the state for", refused.Message);
        var gone = donor.ReadAsync().OfType<GroupMembers>().SelectMany(members => members.Gone);
        Assert.Equal(joiner.Own, (await gone.FirstAsync().AsTask().WaitAsync(WaitTimeout)).Member);
    }

    [Fact]
    public async Task The_events_that_wait_for_the_state_are_bounded()
    {
        await using var donor = await JoinFirstAsync();
        await using var joiner = await Cluster.JoinAsync(
            "g", Keeping with { StateBacklog = 100_000, StateTimeout = Timeout.InfiniteTimeSpan });
        // The first answer shows that the member is in, and the second that its request for the state has a place.
        await joiner.SendAsync("one");
        await joiner.SendAsync("two");
        await donor.SendAsync(new byte[60_000]);
        await joiner.SendAsync("still a member");
        await donor.SendAsync(new byte[60_000]);
        Assert.Contains("100000 bytes of events have waited (StateBacklog)", (await RefusalOf(joiner)).Message);
    }

    [Fact]
    public async Task A_member_that_has_got_the_state_stays_beyond_the_timeout()
    {
        await using var donor = await JoinFirstAsync(Keeping with { Handler = (_, _) => { } });
        await using var joiner = await Cluster.JoinAsync(
            "g", Keeping with { StateTimeout = StateTimeout, Time = _time });
        await joiner.ReadAsync().OfType<GroupState>().FirstAsync().AsTask().WaitAsync(WaitTimeout);
        await joiner.SendAsync("has the state");
        _time.Advance(StateTimeout * 2);
        await joiner.SendAsync("still a member");
    }

    private static Task<RequestRefusedException> RefusalOf(Group group) =>
        Assert.ThrowsAsync<RequestRefusedException>(
            () => group.ReadAsync().CountAsync().AsTask().WaitAsync(WaitTimeout));

    private async Task<Group> JoinFirstAsync(GroupOptions? options = null)
    {
        var first = await Cluster.JoinAsync("g", options ?? Keeping);
        await first.SendAsync("here");
        return first;
    }
}
