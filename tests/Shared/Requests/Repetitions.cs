using Ocf.Changes;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>What a request does that a program asks again after it has lost its node.</summary>
internal enum Repetition
{
    /// <summary>The request has a key, <c>Once</c>, by which the cluster recognises the repetition.</summary>
    Recognised,

    /// <summary>The request needs more than the right to read, and changes nothing.</summary>
    OnlyReads,

    /// <summary>The request names the state that it wants, so the repetition finds nothing left to do.</summary>
    Idempotent,

    /// <summary>What the request holds has ended with the lost connection, so the repetition begins anew.</summary>
    BeginsAnew,

    /// <summary>The request names a call of its own connection, and no other connection has that call.</summary>
    NamesItsCall,

    /// <summary>
    /// The request names the incarnation or instance that it is for, so the repetition spares a later one.
    /// </summary>
    NamesItsTarget,
}

/// <summary>
/// Why the requests that may change something, and take no key, need none. No reason lets a repetition count again.
/// </summary>
internal static class Repetitions
{
    private static readonly (Repetition Reason, Type[] Requests)[] Declared =
    [
        // The id of its order is the key, which the record of the database keeps.
        (Repetition.Recognised, [typeof(OrderDatabase)]),
        (Repetition.OnlyReads,
            [
                typeof(ReadStore), typeof(ListBranches), typeof(ListSubordinates), typeof(TestDevices),
                typeof(TraceResource), typeof(PreviewCommand), typeof(PreviewLoss), typeof(PreviewAttribute),
                typeof(PreviewStop), typeof(GetCib), typeof(AwaitSettled),
                typeof(GetConfiguration), typeof(PreviewChange), typeof(Ocf.Monitoring.GetAddresses),
                typeof(GetBackup), typeof(GetAttributes), typeof(GetConfiguredCib), typeof(Ocf.Alerts.TestAlert),
                typeof(GetNodeNumber),
            ]),
        (Repetition.Idempotent,
            [
                typeof(SetAttribute), typeof(EndBranch), typeof(RecoverBranches), typeof(DecideSubordinate),
                typeof(PurgeLocks), typeof(ChangeConfiguration), typeof(StopCluster), typeof(RecoverCluster),
                typeof(ChangeTicket), typeof(RunKeyStep), typeof(RunProcedure), typeof(CancelProcedure),
                typeof(ClearTombstone),
            ]),
        (Repetition.BeginsAnew,
            [
                typeof(HoldEntry), typeof(JoinGroup), typeof(JoinBarrier), typeof(JoinVoting), typeof(TakeLock),
                typeof(OpenLockspace), typeof(BeginTransaction), typeof(JoinQueue), typeof(WatchLeave),
                typeof(HoldPermit),
            ]),
        (Repetition.NamesItsCall,
            [
                typeof(ConvertLock), typeof(CancelLock), typeof(ReleaseLock), typeof(ActInGroup), typeof(EnterBarrier),
                typeof(ProposeVote), typeof(CastVote), typeof(ReportBranches), typeof(TakeFromQueue),
                typeof(FinishInQueue), typeof(WithdrawFromBarrier), typeof(FinishLeaveStep), typeof(ReturnToQueue),
            ]),
        (Repetition.NamesItsTarget, [typeof(AskDlmRecovery)]),
    ];

    public static Repetition Of(ClientRequest request)
    {
        var type = request.GetType();
        if (type.GetProperty("Once") is not null) return Repetition.Recognised;
        if ((type.GetProperty("Life") ?? type.GetProperty("Instance")) is not null) return Repetition.NamesItsTarget;
        foreach (var (reason, requests) in Declared)
            if (requests.Contains(type))
                return reason;
        Assert.True(
            request.Needs == ClientAccess.Read,
            $"{type.Name} may change something: give it a key 'Once', or the 'Life' or 'Instance' that it is for, "
            + "or say in Repetitions why a repetition does no harm");
        return Repetition.OnlyReads;
    }
}
