using Ocf.Client;

namespace Ocf.Tests;

/// <summary>The state tables of X/Open XA, with the store of a real node as the resource manager.</summary>
public sealed class XaStateTests : IDisposable
{
    private static readonly string[] Calls =
        ["start", "join", "resume", "suspend", "end", "fail", "prepare", "one-phase", "commit", "rollback", "forget"];

    /// <summary>
    /// The calls that lead to a state, and what each of <see cref="Calls"/> returns there. A second connection makes
    /// the calls that have an apostrophe.
    /// </summary>
    private static readonly (string Before, string Codes)[] Table =
    [
        ("", "OK NOTA NOTA NOTA NOTA NOTA NOTA NOTA NOTA NOTA NOTA"),
        ("start", "PROTO PROTO PROTO OK OK RB PROTO PROTO PROTO PROTO PROTO"),
        ("start'", "DUPID OK PROTO PROTO PROTO PROTO PROTO PROTO PROTO PROTO PROTO"),
        ("start suspend", "DUPID PROTO OK PROTO OK RB PROTO PROTO PROTO PROTO PROTO"),
        ("start' suspend'", "DUPID OK PROTO PROTO PROTO PROTO PROTO PROTO PROTO PROTO PROTO"),
        ("start suspend resume", "PROTO PROTO PROTO OK OK RB PROTO PROTO PROTO PROTO PROTO"),
        ("start join' end", "DUPID OK PROTO PROTO PROTO PROTO PROTO PROTO PROTO PROTO PROTO"),
        ("start join' fail'", "PROTO PROTO PROTO RB RB RB PROTO PROTO PROTO PROTO PROTO"),
        ("start suspend join' fail'", "DUPID PROTO RB PROTO RB RB PROTO PROTO PROTO PROTO PROTO"),
        ("start end", "DUPID OK PROTO PROTO PROTO PROTO OK OK PROTO OK PROTO"),
        ("start fail", "DUPID RB PROTO PROTO PROTO PROTO RB RB PROTO RB PROTO"),
        ("start' close'", "DUPID RB PROTO PROTO PROTO PROTO RB RB PROTO RB PROTO"),
        ("start end prepare", "DUPID PROTO PROTO PROTO PROTO PROTO PROTO PROTO OK OK PROTO"),
        ("start end prepare commit", "OK NOTA NOTA NOTA NOTA NOTA NOTA NOTA NOTA NOTA NOTA"),
        ("start end rollback", "OK NOTA NOTA NOTA NOTA NOTA NOTA NOTA NOTA NOTA NOTA"),
    ];

    private readonly LocalNode _local = new LocalNode().Start();

    private ClusterTransactions Transactions => new Cluster(_local.Socket).Transactions;

    public void Dispose() => _local.Dispose();

    [Fact]
    public async Task Each_call_in_each_state_returns_what_the_tables_say()
    {
        var (manager, last) = (new XaResourceManager(await OpenStoreAsync()), 0);
        foreach (var (before, codes) in Table)
        {
            var found = new List<string>();
            foreach (var call in Calls)
            {
                var (xid, first, second) = (new Xid(1, $"{++last}", "1"), manager.Open(), manager.Open());
                foreach (var step in before.Split(' ', StringSplitOptions.RemoveEmptyEntries))
                    await CallAsync(step.EndsWith('\'') ? second : first, step.TrimEnd('\''), xid);
                found.Add(WordFor(await CallAsync(first, call, xid)));
            }

            Assert.Equal((before, codes), (before, string.Join(' ', found)));
        }
    }

    [Theory]
    [InlineData(-1, "a", "b")]
    [InlineData(1, "", "b")]
    [InlineData(1, "a/b", "c")]
    [InlineData(Xid.OcfFormat, "xa:1:a", "b")]
    public async Task An_id_that_recovery_would_not_give_back_is_invalid(int format, string global, string qualifier)
    {
        var connection = new XaResourceManager(await Transactions.OpenNodeStoreAsync()).Open();
        var xid = new Xid(format, global, qualifier);
        Assert.Equal(XaCode.InvalidArgument, await connection.StartAsync(xid, XaStart.New, default));
    }

    /// <summary>A store says only that it has contradicted, and may have done a part as it was told.</summary>
    [Theory]
    [InlineData("commit")]
    [InlineData("rollback")]
    public async Task A_mixed_outcome_is_not_reported_as_a_uniform_one(string call)
    {
        var xid = new Xid(Xid.OcfFormat, "a", "1");
        var mixed = new ScriptedResource(call, XaCode.HeuristicMixed) { Found = [xid] };
        Assert.Equal(XaCode.HeuristicHazard, await CallAsync(new XaResourceManager(mixed.As("m")).Open(), call, xid));
    }

    /// <summary>The cluster's own recovery leaves the branch to its transaction manager.</summary>
    [Fact]
    public async Task A_prepared_branch_outlives_its_client_and_its_node()
    {
        var (store, xid) = (await OpenStoreAsync(), new Xid(1, "ocf-order", "1"));
        var lost = new XaResourceManager(store).Open();
        foreach (var call in new[] { "start", "end", "prepare" }) await CallAsync(lost, call, xid);
        _local.Crash();
        _local.Start();
        Assert.Equal(0, await Transactions.RecoverAsync(await OpenStoreAsync()));
        var next = new XaResourceManager(store).Open();
        Assert.Equal([xid], await next.RecoverAsync(default));
        Assert.Equal(XaCode.Ok, await CallAsync(next, "commit", xid));
        Assert.Equal("1", await ReadAsync(store, xid.Transaction));
    }

    /// <summary>The monitor keeps to the tables too: one refused call would roll the transaction back.</summary>
    [Fact]
    public async Task A_transaction_suspends_resumes_and_joins_a_branch()
    {
        var store = await OpenStoreAsync();
        var manager = new XaResourceManager(store);
        await using (var transaction = await Transactions.BeginAsync())
        {
            await transaction.OpenAsync(new ScriptedResource().As("other"));
            var branch = await transaction.OpenAsync(
                new XaStore("xa", _ => Task.FromResult<IXaResource>(manager.Open())));
            await branch.SuspendAsync(branch.Resource);
            Assert.Throws<InvalidOperationException>(() => Write(branch.Resource, "nowhere"));
            await Assert.ThrowsAsync<InvalidOperationException>(() => branch.SuspendAsync(branch.Resource));
            var second = await branch.JoinAsync();
            Write(second, "joined");
            await branch.SuspendAsync(second);
            await branch.ResumeAsync(branch.Resource);
            Write(branch.Resource, "resumed");
            await transaction.CommitAsync();
        }

        Assert.Equal(("1", "1"), (await ReadAsync(store, "joined"), await ReadAsync(store, "resumed")));
    }

    private static async Task<XaCode> CallAsync(XaConnection connection, string call, Xid xid)
    {
        if (call == "close") await connection.DisposeAsync();
        var code = await (call switch
        {
            "start" => connection.StartAsync(xid, XaStart.New, default),
            "join" => connection.StartAsync(xid, XaStart.Join, default),
            "resume" => connection.StartAsync(xid, XaStart.Resume, default),
            "suspend" => connection.EndAsync(xid, XaEnd.Suspend, default),
            "end" => connection.EndAsync(xid, XaEnd.Success, default),
            "fail" => connection.EndAsync(xid, XaEnd.Fail, default),
            "prepare" => connection.PrepareAsync(xid, default),
            "one-phase" or "commit" => connection.CommitAsync(xid, call == "one-phase", default),
            "rollback" => connection.RollbackAsync(xid, default),
            "forget" => connection.ForgetAsync(xid, default),
            _ => Task.FromResult(XaCode.Ok),
        });
        if (call == "start" && code == XaCode.Ok) Write(connection, xid.Transaction);
        return code;
    }

    private static string WordFor(XaCode code) => code switch
    {
        XaCode.Ok => "OK",
        XaCode.RolledBack => "RB",
        XaCode.ProtocolError => "PROTO",
        XaCode.UnknownXid => "NOTA",
        XaCode.DuplicateXid => "DUPID",
        _ => $"{code}",
    };

    private static void Write(IXaResource connection, string key) =>
        ((NodeStoreBranch)((XaConnection)connection).Branch).Set(key, "1");

    private static async Task<string?> ReadAsync(NodeStore store, string key) =>
        await ((NodeStoreBranch)await store.BeginAsync("read", default)).GetAsync(key);

    /// <summary>The store prepares nothing before its node has a view, and a transaction waits for that.</summary>
    private async Task<NodeStore> OpenStoreAsync()
    {
        await using var begun = await Transactions.BeginAsync();
        return await Transactions.OpenNodeStoreAsync();
    }
}
