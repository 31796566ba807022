using Ocf.Client;

namespace Ocf.Tests;

/// <summary>A resource manager that returns a certain code to one kind of call, and succeeds otherwise.</summary>
internal sealed class ScriptedResource(string call = "", XaCode code = XaCode.Ok) : IXaResource
{
    public List<string> Calls { get; } = [];

    public IReadOnlyList<Xid> Found { get; init; } = [];

    public XaStore As(string name) => new(name, _ => Task.FromResult<IXaResource>(this));

    public Task<XaCode> StartAsync(Xid xid, XaStart how, CancellationToken cancellation) =>
        Answer(how switch { XaStart.Join => "join", XaStart.Resume => "resume", _ => "start" });

    public Task<XaCode> EndAsync(Xid xid, XaEnd how, CancellationToken cancellation) =>
        Answer(how == XaEnd.Suspend ? "suspend" : "end");

    public Task<XaCode> PrepareAsync(Xid xid, CancellationToken cancellation) => Answer("prepare");

    public Task<XaCode> CommitAsync(Xid xid, bool isOnePhase, CancellationToken cancellation) =>
        Answer(isOnePhase ? "one-phase" : "commit");

    public Task<XaCode> RollbackAsync(Xid xid, CancellationToken cancellation) => Answer("rollback");

    public Task<XaCode> ForgetAsync(Xid xid, CancellationToken cancellation) => Answer("forget");

    public Task<IReadOnlyList<Xid>> RecoverAsync(CancellationToken cancellation) => Task.FromResult(Found);

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private Task<XaCode> Answer(string asked)
    {
        Calls.Add(asked);
        return Task.FromResult(asked == call ? code : XaCode.Ok);
    }
}
