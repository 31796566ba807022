using Ocf.Changes;
using Ocf.Client;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Grpc;

/// <summary>
/// Fills in the timeouts of gRPC requests. Most request types call their timeout <c>Patience</c>. An absent timeout
/// arrives as zero, with which a node would make the change and immediately answer that the outcome is unknown. So zero
/// becomes the default timeout. A negative value asks for no limit, and becomes the maximum of one hour. Lock requests
/// and queries are left alone, because zero has its own meaning there.
/// </summary>
internal static class DefaultTimeouts
{
    public static ClientRequest Apply(ClientRequest request, ClusterOptions options) => request switch
    {
        ChangeState change => change with { Patience = OrDefault(change.Patience, options.RequestTimeout) },
        ChangeStateFor change => change with { Patience = OrDefault(change.Patience, options.RequestTimeout) },
        PublishEvent publish => publish with { Patience = OrDefault(publish.Patience, options.RequestTimeout) },
        UseTopic use => use with { Patience = OrDefault(use.Patience, options.RequestTimeout) },
        PutInQueue put => put with { Patience = OrDefault(put.Patience, options.RequestTimeout) },
        PutWithLimit put => put with { Patience = OrDefault(put.Patience, options.RequestTimeout) },
        PutWithOrder put => put with { Patience = OrDefault(put.Patience, options.RequestTimeout) },
        EditQueue edit => edit with { Patience = OrDefault(edit.Patience, options.RequestTimeout) },
        BeginTransaction begin => begin with { Patience = OrDefault(begin.Patience, options.CommandTimeout) },
        OrderGiven command => command with { Patience = OrDefault(command.Patience, options.CommandTimeout) },
        ChangeConfiguration change => change with { Timeout = OrDefault(change.Timeout, options.CommandTimeout) },
        AwaitSettled wait => wait with { Timeout = OrDefault(wait.Timeout, options.CommandTimeout) },
        StopCluster stop => stop with { Timeout = OrDefault(stop.Timeout, options.CommandTimeout) },
        FenceNode fence => fence with { Patience = OrDefault(fence.Patience, options.FenceTimeout) },
        _ => request,
    };

    private static TimeSpan OrDefault(TimeSpan requested, TimeSpan defaultValue)
    {
        if (requested > TimeSpan.Zero) return requested;
        return requested == TimeSpan.Zero ? defaultValue : ChangeState.MaxPatience;
    }
}
