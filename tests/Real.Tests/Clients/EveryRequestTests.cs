using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;

namespace Ocf.Tests;

/// <summary>The rules for every request, on a real node.</summary>
public sealed class EveryRequestTests : EveryRequestRules, IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();

    public void Dispose() => _local.Dispose();

    protected override async Task BecomeQuorateAsync()
    {
        while (!await _local.Node.AskAsync(stack => stack.Of<IQuorum>().IsQuorate)) await PauseAsync();
    }

    protected override async Task<IAskingProgram> ConnectAsync(ClientAccess? access) =>
        access == ClientAccess.Administer ? await _local.ConnectAsync() : await _local.ConnectWithAsync(access);

    protected override void KillNode() => _local.Crash();

    protected override Task<int> CountKeptAsync() => _local.Node.AskAsync(
        stack => stack.Of<MembershipWatch>().Watchers + stack.Of<ReplicatedState>().Programs
            + stack.Of<GroupMessaging>().Programs + stack.Of<LockManager>().Locks
            + stack.Of<TransactionMonitor>().Count + stack.Of<Events.EventService>().Programs);

    protected override Task PauseAsync() => Task.Delay(10);
}
