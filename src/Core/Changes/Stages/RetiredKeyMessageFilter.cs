using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>
/// Limits the messages that a member exchanges with a removed node under a <see cref="RemovedNodeKey"/> that the
/// cluster has replaced. Whoever holds that machine has the key, so outgoing messages reveal only the removal, and
/// incoming ones can only delay resource starts.
/// </summary>
internal static class RetiredKeyMessageFilter
{
    public static bool MaySend(Message message) => message is StageReport { Stage: NodeStage.Removed };

    public static bool MayReceive(Message message) => message is Heartbeat or StageWanted;
}
