using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

/// <summary>The store of one node: what its branches keep from each other, also after a crash.</summary>
public sealed class TransactionalStoreTests
{
    private readonly MiniCluster _cluster = new MiniCluster(1).BootAll();
    private ulong _calls;

    public TransactionalStoreTests() => _cluster.RunSeconds(5);

    [Fact]
    public void What_a_branch_has_read_must_still_be_so()
    {
        Commit("1", [], [new StoreWrite("a", "1")]);
        var old = Read("a");
        Commit("2", [], [new StoreWrite("a", "2")]);
        Assert.Equal(
            new BranchTold(BranchState.Refused, "'a' was changed since it was read"),
            Prepare("3", [new StoreRead("a", old.Version)], [new StoreWrite("b", "3")]));
        Assert.Equal("2", Read("a").Value);
    }

    /// <summary>Nobody changes what a prepared branch has read, or uses what it writes.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_prepared_branch_keeps_what_it_uses(bool isCrashed)
    {
        Assert.Equal(BranchState.Prepared, Prepare("1", [new StoreRead("a", 0)], [new StoreWrite("b", "1")]).State);
        if (isCrashed) Restart();
        Assert.Equal(BranchState.Refused, Prepare("2", [], [new StoreWrite("a", "2")]).State);
        Assert.Equal(BranchState.Refused, Prepare("3", [new StoreRead("b", 0)], []).State);
        Assert.Equal(BranchState.Prepared, Prepare("4", [new StoreRead("a", 0)], []).State);
        Ask<BranchTold>(new EndBranch("1", IsCommit: true));
        Ask<BranchTold>(new EndBranch("4", IsCommit: false));
        Assert.Equal("1", Read("b").Value);
        Assert.Equal(BranchState.Prepared, Prepare("5", [], [new StoreWrite("a", "5")]).State);
    }

    /// <summary>A version is never used twice, also if the entry that had it is gone.</summary>
    [Fact]
    public void An_entry_that_is_made_anew_is_another_one()
    {
        Commit("1", [], [new StoreWrite("a", "1")]);
        var old = Read("a");
        Commit("2", [], [new StoreWrite("a", null)]);
        Assert.Equal(default, Read("a"));
        Restart();
        Commit("3", [], [new StoreWrite("a", "1")]);
        Assert.True(Read("a").Version > old.Version);
    }

    [Fact]
    public void A_node_that_has_yet_to_join_writes_nothing()
    {
        _cluster.Nodes[0].ReplaceDisk();
        Restart();
        Assert.Equal(BranchState.Refused, Prepare("1", [], [new StoreWrite("a", "1")]).State);
    }

    /// <summary>Without the key the first branch would be refused as a conflict, and the second one written.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_repeated_commit_is_done_once(bool isCrashed)
    {
        Commit("1", [new StoreRead("a", 0)], [new StoreWrite("a", "1")], once: "first");
        Commit("2", [], [new StoreWrite("a", "2")], once: "second");
        Commit("3", [], [new StoreWrite("a", "3")]);
        if (isCrashed) Restart();
        Commit("1", [new StoreRead("a", 0)], [new StoreWrite("a", "1")], once: "first");
        Commit("2", [], [new StoreWrite("a", "2")], once: "second");
        Assert.Equal("3", Read("a").Value);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Only_the_oldest_key_is_forgotten(bool isCrashed)
    {
        for (var i = 0; i <= StoreLimits.Keys; i++)
            _cluster.Nodes[0].Raise(new PrepareBranch("b", [], [new StoreWrite("a", "1")], IsAlone: true, $"{i}"));
        _cluster.RunSeconds(60);
        if (isCrashed) Restart();
        Commit("b", [], [new StoreWrite("a", "2")], once: "1");
        var retry = new TestClient(_cluster, 0).Ask(new PrepareBranch("b", [], [new("a", "2")], true, "0", true));
        Assert.Equal(BranchState.Unreachable, retry.Last<BranchTold>().State);
        Assert.Equal("1", Read("a").Value);
        Commit("b", [], [new StoreWrite("a", "2")], once: "0");
        Assert.Equal("2", Read("a").Value);
    }

    private void Commit(string branch, StoreRead[] reads, StoreWrite[] writes, string once = "") => Assert.Equal(
        BranchState.Done, Ask<BranchTold>(new PrepareBranch(branch, reads, writes, IsAlone: true, once)).State);

    private BranchTold Prepare(string branch, StoreRead[] reads, StoreWrite[] writes) =>
        Ask<BranchTold>(new PrepareBranch(branch, reads, writes, IsAlone: false));

    private StoreValue Read(string key) => Ask<StoreTold>(new ReadStore([key])).Entries[0];

    private T Ask<T>(ClientRequest request)
        where T : ClientAnswer
    {
        var call = new ClientCall(1, ++_calls);
        _cluster.Nodes[0].Raise(request with { Call = call });
        _cluster.RunSeconds(1);
        return Assert.IsType<T>(_cluster.Nodes[0].Answers.Single(answered => answered.Call == call).Answer);
    }

    private void Restart()
    {
        _cluster.Nodes[0].Crash();
        _cluster.Nodes[0].Boot();
    }
}
