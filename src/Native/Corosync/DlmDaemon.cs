using System.Collections.Concurrent;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Native;

/// <summary>
/// Behaviour of the Corosync-compatible libraries that applies only inside <c>dlm_controld</c>, the daemon that
/// controls the kernel's distributed lock manager (DLM). See paper 4.8.2, and docs/internals/kernel-dlm.md for safety.
/// </summary>
/// <remarks>
/// When a peer is lost, the daemon starts a fence helper (<c>dlm_stonith</c>), and recovers the peer's locks once the
/// helper succeeds. The helper must know which incarnation of the peer was lost, but the daemon passes it only a node
/// id and a time. So this class keeps the peers' incarnations in an environment variable, which the helper inherits.
/// </remarks>
internal static class DlmDaemon
{
    private static readonly bool IsDlmControld = PacemakerGuard.ProgramName == "dlm_controld";

    /// <summary>The process group that the daemons of all nodes join. They also join a group per lockspace.</summary>
    private static readonly string DaemonGroup = GroupName.Of("dlm:controld\0"u8);

    private static readonly ConcurrentDictionary<int, DlmPeer> Peers = [];

    // The fencing requests that are being repeated in the background. Used as a set: the values mean nothing.
    private static readonly ConcurrentDictionary<AskDlmRecovery, bool> PendingFencingRequests = [];

    /// <summary>
    /// Refuses a <c>dlm_controld</c> that Ocf's agent did not start. Its settings would be unchecked, and it would hold
    /// locks after its node has left.
    /// </summary>
    public static void RequireAgent()
    {
        if (IsDlmControld && Environment.GetEnvironmentVariable(DlmPeer.EnvironmentVariable) is null)
            throw PacemakerGuard.LogRefusal(
                $"ocf: dlm_controld must be started by Ocf; disable dlm.service, and add a clone of {KernelDlm.Agent}");
    }

    /// <summary>
    /// Blocks the daemon after it has joined, until this node has quorum and every node is a member or known off.
    /// Otherwise a new daemon could acquire the locks of a node that was lost before the daemon joined.
    /// </summary>
    public static void OnJoined(CorosyncHandle handle, string group)
    {
        if (!IsDlmControld || group != DaemonGroup) return;
        while (handle.Ask<DlmRecoveryTold>(new AskDlmRecovery()) is { IsAllKnown: false } response)
        {
            if (response.Refusal != "") throw PacemakerGuard.LogRefusal($"ocf: {response.Refusal}");
            Thread.Sleep(AskDlmRecovery.Interval);
        }
    }

    /// <summary>
    /// Publishes the peers' incarnations in the environment when the group's membership changes. Runs on the daemon's
    /// thread before the daemon sees the change, and therefore before the daemon starts a fence helper.
    /// </summary>
    public static void OnChange(string group, GroupMembers change, GroupMember? localMember)
    {
        if (!IsDlmControld || group != DaemonGroup) return;
        foreach (var gone in change.Gone) RecordPeer(gone.Member, winsTie: false);
        foreach (var member in change.Members)
        {
            // If two daemons want each other fenced after a split, the one with the lower node id wins the tie.
            var hasLowerId = member.Call.Node.Index < localMember?.Call.Node.Index;
            RecordPeer(member, winsTie: hasLowerId);
        }

        // Exit if the variable cannot be set. With outdated incarnations, a fence helper would mistake an earlier
        // fencing of the peer for the one that it waits for.
        var result = Libc.SetVariable(DlmPeer.EnvironmentVariable, DlmPeer.Format(Peers.Values), overwrite: 1);
        if (result != 0) Libc.Exit(1);
    }

    /// <summary>
    /// Requests the fencing of a member with stale locks, on the daemon's behalf. The daemon asks only once and must
    /// not be blocked, so the request is repeated in the background until that incarnation has ended.
    /// </summary>
    public static void RequestFencing(CorosyncHandle handle, int id)
    {
        if (!IsDlmControld) throw new CsException(CsError.NotSupported, "use 'ocf fence' or 'ocf node leave'");
        if (!Peers.TryGetValue(id, out var peer)) throw new CsException(CsError.NotExist, $"node {id} runs no DLM");
        var request = new AskDlmRecovery(peer.NodeNumber, peer.Incarnation, Fence: peer.Incarnation);
        if (PendingFencingRequests.TryAdd(request, true))
            _ = RepeatFencingRequestAsync(new Cluster(handle.SocketPath), request, handle.Ended);
    }

    private static void RecordPeer(GroupMember member, bool winsTie)
    {
        // Corosync numbers the nodes from 1.
        var id = member.Call.Node.Index + 1;
        Peers[id] = new DlmPeer(id, Incarnation: member.Call.Life, winsTie);
    }

    private static async Task RepeatFencingRequestAsync(
        Cluster cluster, AskDlmRecovery request, CancellationToken connectionEnded)
    {
        while (!connectionEnded.IsCancellationRequested)
        {
            try
            {
                var answer = await cluster.CallAsync<DlmRecoveryTold>(request, connectionEnded).ConfigureAwait(false);
                var response = answer.Parts[0];
                // Member is the peer's current incarnation, and Fence is the incarnation that is to be fenced.
                var hasRestarted = response.Member > request.Fence;
                if (response.MayRecover || hasRestarted) break;
            }
            catch (Exception)
            {
                // Retry, since the local node may only be busy. If it has died, the handle cancels the token.
            }

            await Task.Delay(AskDlmRecovery.Interval).ConfigureAwait(false);
        }

        PendingFencingRequests.TryRemove(request, out _);
    }
}
