using Ocf.Changes;
using Ocf.Client;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Grpc;

/// <summary>
/// Fills in the timeouts of requests; most request types call theirs <c>Patience</c>. An absent timeout arrives as
/// zero, with which a node would make the change and immediately answer that the outcome is unknown. So zero becomes
/// the default timeout, and a negative value, which means no limit for a lock, becomes one hour. Locks and queries are
/// left alone, because zero has its own meaning there.
/// </summary>
internal static class DefaultTimeouts
{
    public static ClientRequest Apply(ClientRequest request, ClusterOptions defaultValue) => request switch
    {
        ChangeState change => change with { Patience = OrDefault(change.Patience, defaultValue.RequestTimeout) },
        ChangeStateFor change => change with { Patience = OrDefault(change.Patience, defaultValue.RequestTimeout) },
        PublishEvent publish => publish with { Patience = OrDefault(publish.Patience, defaultValue.RequestTimeout) },
        UseTopic use => use with { Patience = OrDefault(use.Patience, defaultValue.RequestTimeout) },
        PutInQueue put => put with { Patience = OrDefault(put.Patience, defaultValue.RequestTimeout) },
        PutWithLimit put => put with { Patience = OrDefault(put.Patience, defaultValue.RequestTimeout) },
        PutWithOrder put => put with { Patience = OrDefault(put.Patience, defaultValue.RequestTimeout) },
        EditQueue edit => edit with { Patience = OrDefault(edit.Patience, defaultValue.RequestTimeout) },
        BeginTransaction begin => begin with { Patience = OrDefault(begin.Patience, defaultValue.CommandTimeout) },
        OrderGiven command => command with { Patience = OrDefault(command.Patience, defaultValue.CommandTimeout) },
        ChangeConfiguration change => change with { Timeout = OrDefault(change.Timeout, defaultValue.CommandTimeout) },
        AwaitSettled wait => wait with { Timeout = OrDefault(wait.Timeout, defaultValue.CommandTimeout) },
        StopCluster stop => stop with { Timeout = OrDefault(stop.Timeout, defaultValue.CommandTimeout) },
        FenceNode fence => fence with { Patience = OrDefault(fence.Patience, defaultValue.FenceTimeout) },
        _ => request,
    };

    private static TimeSpan OrDefault(TimeSpan given, TimeSpan defaultValue)
    {
        if (given > TimeSpan.Zero) return given;
        return given == TimeSpan.Zero ? defaultValue : ChangeState.MaxPatience;
    }
}
