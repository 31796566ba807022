using Ocf.Client;

namespace Ocf.TestbedCli;

/// <summary>A crash point: the moment before or after a store executes a prepare or a commit.</summary>
internal readonly record struct CrashMoment(string Store, string Operation, bool IsAfter)
{
    public override string ToString() => $"{(IsAfter ? "after" : "before")} the {Operation} in {Store}";
}

/// <summary>
/// Wraps a store, and invokes a callback before and after each prepare and commit, so that a test can crash a process
/// there.
/// </summary>
internal sealed class WatchedStore(ITransactionStore store, Action<CrashMoment> onCrashPoint) : ITransactionStore
{
    public const string Prepare = "prepare";
    public const string Commit = "commit";

    public string Name => store.Name;

    public async Task<ITransactionBranch> BeginAsync(string branch, CancellationToken cancellation) =>
        new Branch(this, await store.BeginAsync(branch, cancellation));

    public Task<IReadOnlyList<string>> ListPreparedAsync(CancellationToken cancellation) =>
        store.ListPreparedAsync(cancellation);

    public Task<bool> CommitAsync(string branch, CancellationToken cancellation) =>
        store.CommitAsync(branch, cancellation);

    public Task<bool> RollbackAsync(string branch, CancellationToken cancellation) =>
        store.RollbackAsync(branch, cancellation);

    private async Task<T> WatchAsync<T>(string operation, Func<Task<T>> execute)
    {
        onCrashPoint(new CrashMoment(Name, operation, IsAfter: false));
        var result = await execute();
        onCrashPoint(new CrashMoment(Name, operation, IsAfter: true));
        return result;
    }

    internal sealed class Branch(WatchedStore watched, ITransactionBranch branch) : ITransactionBranch
    {
        /// <summary>The wrapped branch, in which the client does its work.</summary>
        public ITransactionBranch Inner => branch;

        public Task<BranchVote> PrepareAsync(CancellationToken cancellation) =>
            watched.WatchAsync(Prepare, () => branch.PrepareAsync(cancellation));

        public Task CommitAtOnceAsync(CancellationToken cancellation) => branch.CommitAtOnceAsync(cancellation);

        public Task<bool> CommitAsync(CancellationToken cancellation) =>
            watched.WatchAsync(Commit, () => branch.CommitAsync(cancellation));

        public Task<bool> RollbackAsync(CancellationToken cancellation) => branch.RollbackAsync(cancellation);

        public ValueTask DisposeAsync() => branch.DisposeAsync();
    }
}
