using System.Runtime.CompilerServices;
using Ocf.Client;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Native;

/// <summary>
/// Provides membership and process groups from an Ocf node to the native library for C clients, in Corosync's terms.
/// </summary>
internal sealed class OcfStack(Cluster cluster) : IClusterStack
{
    /// <summary>
    /// Limits the unanswered sends, because one that has timed out keeps its message in memory until the node answers.
    /// </summary>
    private const int MaxPendingSends = 32;

    /// <summary>
    /// The status is read only for the node numbers. The local node knows them, so it need not wait for other members.
    /// </summary>
    private static readonly TimeSpan StatusTimeout = TimeSpan.FromMilliseconds(1);

    public async IAsyncEnumerable<NodeView> WatchAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        // The Corosync-style id of each node, by its name.
        var nodeIds = new Dictionary<string, uint>();
        IReadOnlyList<MemberTold> previousMembers = [];
        await foreach (var view in ReadMembershipAsync(cancellation))
        {
            // Reread the ids after a join, because the node may be new, or have been added again under another number.
            var hasNewMember = view.Members.ExceptBy(previousMembers.Select(old => old.Name), each => each.Name).Any();
            if (nodeIds.Count == 0 || hasNewMember)
                foreach (var node in (await cluster.GetStatusAsync(StatusTimeout, explain: null, cancellation)).Nodes)
                    nodeIds[node.Name] = ToNodeId(node.Number);
            previousMembers = view.Members;
            var founderId = ToNodeId(ViewId.FromPacked(view.View).Founder.Index);
            yield return new NodeView(
                view.View, founderId, nodeIds[view.Node], view.IsQuorate,
                [.. view.Members
                    .Select(member => new ViewNode(nodeIds[member.Name], member.Name, member.Incarnation))]);
        }
    }

    public IAsyncEnumerable<bool> WatchQuorumAsync(CancellationToken cancellation) =>
        ReadMembershipAsync(cancellation).Select(view => view.IsQuorate);

    /// <summary>Joins the group, and passes its membership changes and messages to the listener.</summary>
    public async Task RunMemberAsync(
        string name, bool isPrimaryOnly, IGroupListener listener, CancellationToken cancellation)
    {
        var options = new GroupOptions { IsPrimaryOnly = isPrimaryOnly };
        await using var group = await cluster.JoinAsync(name, options, cancellation);
        var sendSlots = new SemaphoreSlim(MaxPendingSends);
        listener.OnConnected(async (content, delivery, sendCancellation) =>
        {
            await sendSlots.WaitAsync(sendCancellation);
            // The slot is freed when the node answers, even if the caller has stopped waiting before that.
            var sending = group.SendAsync(content, delivery);
            _ = sending.ContinueWith(_ => sendSlots.Release(), TaskContinuationOptions.ExecuteSynchronously);
            await sending.WaitAsync(sendCancellation);
        });
        var isMember = false; // Becomes true with the event that reports this client's own join.
        await foreach (var groupEvent in group.ReadAsync(cancellation))
        {
            if (groupEvent is GroupMessage message && isMember)
                listener.OnMessage(ToPeer(message.Call, message.Sender), message.Content);
            if (groupEvent is not GroupMembers change) continue;
            var hasMembershipChanged = change.Joined.Count + change.Gone.Count > 0;
            if (!hasMembershipChanged) continue;

            // This client's first events report the existing members as joined, and also list them in Met. Corosync
            // reports only real joins, so leave the existing members out.
            var joined = isMember ? change.Joined : change.Joined.Except(change.Met);
            isMember |= change.Joined.Contains(group.Own);
            if (!isMember) continue;
            listener.OnMembers(
                [.. change.Members.Select(member => ToPeer(member.Call, member))],
                [.. joined.Select(member => ToPeer(member.Call, member))],
                [.. change.Gone
                    .Select(gone => ToPeer(gone.Member.Call, gone.Member).WithDepartureReason(gone.Because))]);
        }

        // A member is identified by the call with which it joined: its node, and the call's number on that node. The
        // process id is zero if it is unknown.
        GroupPeer ToPeer(Groups.ProgramCall call, GroupMember? member)
        {
            var isSelf = call == group.Own?.Call;
            return new(ToNodeId(call.Node.Index), member?.Process?.Id ?? 0, call.Number, isSelf ? 1 : 0);
        }
    }

    private async IAsyncEnumerable<MembershipTold> ReadMembershipAsync(
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        // Use a raw connection, because the .NET client's watch would reconnect and so hide a gap.
        using var connection = await cluster.ConnectAsync(cancellation);
        await ConnectionKeepAlive.StartMembershipWatchAsync(connection, cancellation);
        while (await connection.ReadAnyAsync(cancellation) is { } answer)
        {
            // Skip the answer to the request that only keeps the connection open.
            if (answer.Call > ConnectionKeepAlive.WatchCall) continue;
            if (Connection.EnsureAccepted(answer)?.Answer is not MembershipTold view) break;
            yield return view;
        }

        throw new NodeUnavailableException("the node has ended, or this client did not read its views in time");
    }

    /// <summary>
    /// Returns the id for a node number. It is one higher, as in alerts, because Corosync has no node 0.
    /// </summary>
    private static uint ToNodeId(int number) => (uint)number + 1;
}
