using Ocf.Client;

namespace Ocf.Tests;

/// <summary>What a transaction makes of each code that a resource manager of X/Open XA can return.</summary>
public sealed class XaTests : IDisposable
{
    private const string RolledBack = "100 101 102 103 104 105 106 107";
    private const string Errors = "4 -2 -5 -6 -7 -8 -9";

    /// <summary>
    /// The call that returns the codes, what the program is told, what the cluster keeps, and the calls that follow.
    /// </summary>
    private static readonly (string Call, string Codes, string Result)[] Table =
    [
        ("start", RolledBack, "TransactionRolledBack; ; rollback"),
        ("start", $"{Errors} -3 -4", "Xa; ; "),
        ("end", $"{RolledBack} {Errors} 9 -3 -4", "TransactionRolledBack; ; rollback"),
        ("prepare", "0", "committed; ; commit"),
        ("prepare", "3", "committed; ; "),
        ("prepare", $"{RolledBack} -4", "TransactionRolledBack; ; "),
        ("prepare", $"{Errors} -3", "TransactionRolledBack; ; rollback"),
        ("commit", "0 -4", "committed; ; "),
        ("commit", "7", "committed; ; forget"),
        ("commit", "5 6 8 -3 100", "TransactionMixed; Contradicted; "),
        ("commit", Errors, "committed; Committing; "),
        ("one-phase", "0", "committed; ; "),
        ("one-phase", "7", "committed; ; forget"),
        ("one-phase", "6", "TransactionRolledBack; ; forget"),
        ("one-phase", "5 8", "TransactionMixed; Contradicted; "),
        ("one-phase", $"{RolledBack} -3 -4", "TransactionRolledBack; ; "),
        ("one-phase", Errors, "OutcomeUnknown; ; rollback"),
        ("rollback", "0 100 -3 -4 -7", "TransactionRolledBack; ; "),
        ("rollback", "6", "TransactionRolledBack; ; forget"),
        ("rollback", "5 7 8", "TransactionMixed; Contradicted; "),
    ];

    private readonly LocalNode _local = new LocalNode().Start();

    private ClusterTransactions Transactions => new Cluster(_local.Socket).Transactions;

    public void Dispose() => _local.Dispose();

    [Fact]
    public async Task Every_code_has_its_outcome()
    {
        var tried = new HashSet<XaCode>();
        foreach (var (call, codes, result) in Table)
        foreach (var code in codes.Split(' ').Select(Enum.Parse<XaCode>))
        {
            Assert.Equal((call, code, result), (call, code, await RunAsync(call, code)));
            tried.Add(code);
        }

        Assert.Equal(Enum.GetValues<XaCode>().Order(), tried.Order());
    }

    /// <summary>The branch of another format has the same name, and stays.</summary>
    [Fact]
    public async Task A_commit_that_has_to_be_repeated_is_repeated_by_recovery()
    {
        await RunAsync("commit", XaCode.Retry);
        var id = (await Transactions.ListAsync()).Single().Id;
        var resource = new ScriptedResource { Found = [new(Xid.OcfFormat, id, "1"), new(1, id, "7")] };
        Assert.Equal(1, await Transactions.RecoverAsync(resource.As("tested")));
        Assert.Equal(["commit"], resource.Calls);
    }

    /// <summary>The program overlooks the exception, and its work may have gone elsewhere.</summary>
    [Theory]
    [InlineData("join")]
    [InlineData("suspend")]
    [InlineData("resume")]
    public async Task A_branch_is_rolled_back_after_a_refusal_to(string call)
    {
        var resource = new ScriptedResource(call, XaCode.ProtocolError);
        await using (var transaction = await Transactions.BeginAsync())
        {
            var branch = await transaction.OpenAsync(resource.As("tested"));
            await Assert.ThrowsAsync<XaException>(async () =>
            {
                await branch.SuspendAsync(branch.Resource);
                await branch.ResumeAsync(branch.Resource);
                await branch.JoinAsync();
            });
            await Assert.ThrowsAsync<TransactionRolledBackException>(() => transaction.CommitAsync());
        }

        Assert.Equal([call, "end", "rollback"], resource.Calls.TakeLast(3));
    }

    private async Task<string> RunAsync(string call, XaCode code)
    {
        var resource = new ScriptedResource(call, code);
        var other = new ScriptedResource("prepare", call == "rollback" ? XaCode.RolledBack : XaCode.Ok);
        var transaction = await Transactions.BeginAsync();
        var fault = await Xunit.Record.ExceptionAsync(async () =>
        {
            await using var ending = transaction;
            await transaction.OpenAsync(resource.As("tested"));
            if (call != "one-phase") await transaction.OpenAsync(other.As("other"));
            await transaction.CommitAsync();
        });
        // A branch that ended as decided is forgotten after the answer. A later write of this node follows that.
        if (fault is null) await new Cluster(_local.Socket).State.SetAsync("after", transaction.Id);
        var kept = (await Transactions.ListAsync())
            .SingleOrDefault(each => each.Id == transaction.Id && each.Progress != TransactionProgress.Open);
        return $"{fault?.GetType().Name.Replace("Exception", "") ?? "committed"}; {kept?.Progress}; "
            + string.Join(' ', resource.Calls.SkipWhile(each => each != call).Skip(1));
    }
}
