using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>
/// Rules for every request that a component declares (paper 4.1), on simulated and on real nodes. A new request is
/// covered without a line here.
/// </summary>
public abstract class EveryRequestRules
{
    public static TheoryData<string> Names => DeclaredRequests.Names;

    /// <summary>X4, X11, X13: the call, the view and the quorum stand in each answer. No time is no wait.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Is_answered_with_where_the_node_stands(string name)
    {
        await BecomeQuorateAsync();
        using var program = await ConnectAsync(ClientAccess.Administer);
        await program.AskAsync(5, DeclaredRequests.Of(name));
        var told = await program.HearAsync();
        Assert.Equal((5UL, ClientStatus.Answered, true), (told?.Call, told?.Status, told?.Standing.IsQuorate));
        Assert.NotEqual(0UL, told?.Standing.View);
    }

    /// <summary>X4.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Needs_a_number_that_no_open_call_has(string name)
    {
        using var program = await ConnectAsync(ClientAccess.Administer);
        await program.AskAsync(0, DeclaredRequests.Of(name));
        Assert.Equal((0UL, ClientStatus.Invalid), await StatusAsync(program));
        await program.AskAsync(1, new Nodes.WatchMembership());
        Assert.Equal((1UL, ClientStatus.Answered), await StatusAsync(program));
        await program.AskAsync(1, DeclaredRequests.Of(name));
        while (await StatusAsync(program) is var (call, status) && status != ClientStatus.Invalid)
            Assert.Equal(1UL, call);
    }

    /// <summary>X5: what a program held goes with it.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Leaves_nothing_behind_when_its_program_dies(string name)
    {
        var before = await CountKeptAsync();
        using (var program = await ConnectAsync(ClientAccess.Administer))
        {
            for (var call = 1UL; call <= 10; call++) await program.AskAsync(call, DeclaredRequests.Of(name));
            Assert.NotNull(await program.HearAsync());
        }

        while (await CountKeptAsync() != before) await PauseAsync();
    }

    /// <summary>X8: the program learns that it has no node any more.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Ends_with_the_node(string name)
    {
        using var program = await ConnectAsync(ClientAccess.Administer);
        await program.AskAsync(1, DeclaredRequests.Of(name));
        KillNode();
        while (await program.HearAsync() is { } told) Assert.Equal(1UL, told.Call);
    }

    /// <summary>X9: a user without the access that the request needs is refused, and the node does nothing.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Is_refused_to_users_who_may_not(string name)
    {
        var request = DeclaredRequests.Of(name);
        using var program = await ConnectAsync(request.Needs == ClientAccess.Read ? null : request.Needs - 1);
        await program.AskAsync(1, request);
        Assert.Equal((1UL, ClientStatus.Forbidden), await StatusAsync(program));
    }

    /// <summary>X10: nothing grows, and the program learns of each call that it is answered, refused or lost.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Is_lost_if_its_program_does_not_read(string name)
    {
        const int calls = 3000;
        using var program = await ConnectAsync(ClientAccess.Administer);
        for (var call = 1UL; call <= calls; call++)
        {
            await program.AskAsync(call, DeclaredRequests.Of(name));
            // As a real node does. Calls about locks that are open together all have room for their answers.
            if (call % ProgramCalls.MaxOpen == 0) LetNodeWork();
        }

        LetNodeWork();
        var (known, lost) = (new HashSet<ulong>(), 0);
        while (known.Count < calls)
        {
            var told = await program.HearAsync();
            Assert.NotNull(told);
            known.Add(told.Call);
            if (told.Status == ClientStatus.Lost) lost++;
        }

        Assert.NotEqual(0, lost);
    }

    protected abstract Task BecomeQuorateAsync();

    /// <param name="access">What the user of the program may do.</param>
    protected abstract Task<IAskingProgram> ConnectAsync(ClientAccess? access);

    protected abstract void KillNode();

    /// <summary>How much the node keeps for programs.</summary>
    protected abstract Task<int> CountKeptAsync();

    /// <summary>The node takes its requests while no program reads. A real node does that by itself.</summary>
    protected virtual void LetNodeWork()
    {
    }

    /// <summary>Lets a moment pass.</summary>
    protected abstract Task PauseAsync();

    private static async Task<(ulong, ClientStatus)?> StatusAsync(IAskingProgram program) =>
        await program.HearAsync() is { } told ? (told.Call, told.Status) : null;
}

/// <summary>A program that says whatever a test wants.</summary>
public interface IAskingProgram : IDisposable
{
    Task AskAsync(ulong call, Message? request);

    /// <summary>What it is told next; null at the end of the connection.</summary>
    Task<ClientTold?> HearAsync();
}
