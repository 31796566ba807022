using System.Collections.Concurrent;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Native;

/// <summary>
/// Behaviour of the Corosync-compatible libraries that applies only inside <c>dlm_controld</c> (paper 4.8.2).
/// docs/internals/kernel-dlm.md explains why it is safe.
/// </summary>
internal static class DlmDaemon
{
    private static readonly bool IsDlmControld = PacemakerGuard.ProgramName == "dlm_controld";

    /// <summary>The group of all daemons. Each lockspace has another one.</summary>
    private static readonly string DaemonGroup = GroupName.Of("dlm:controld\0"u8);

    private static readonly ConcurrentDictionary<int, DlmPeer> Peers = [];
    private static readonly ConcurrentDictionary<AskDlmRecovery, bool> PendingEvictions = [];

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
    /// Blocks after the join until the node allows recovery. Otherwise a new daemon could acquire the locks of a node
    /// that was lost before it joined.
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
    /// Publishes the peers' incarnations in the environment. Runs on the daemon's thread before the daemon sees the
    /// change, and therefore before it starts a helper.
    /// </summary>
    public static void OnChange(string group, GroupMembers change, GroupMember? localMember)
    {
        if (!IsDlmControld || group != DaemonGroup) return;
        foreach (var gone in change.Gone) RecordPeer(gone.Member, wins: false);
        foreach (var member in change.Members)
        {
            var hasLowerId = member.Call.Node.Index < localMember?.Call.Node.Index;
            RecordPeer(member, wins: hasLowerId);
        }

        // Exit on failure, because with the old value a helper would accept an earlier fencing.
        var result = Libc.SetVariable(DlmPeer.EnvironmentVariable, DlmPeer.Format(Peers.Values), overwrite: 1);
        if (result != 0) Libc.Exit(1);
    }

    /// <summary>
    /// Requests the fencing of a member with stale locks, on the daemon's behalf. The daemon asks only once and must
    /// not be blocked, so the request is repeated in the background until that incarnation has ended.
    /// </summary>
    public static void Evict(CorosyncHandle handle, int id)
    {
        if (!IsDlmControld) throw new CsException(CsError.NotSupported, "use 'ocf fence' or 'ocf node leave'");
        if (!Peers.TryGetValue(id, out var peer)) throw new CsException(CsError.NotExist, $"node {id} runs no DLM");
        var request = new AskDlmRecovery(peer.NodeNumber, peer.Incarnation, Fence: peer.Incarnation);
        if (PendingEvictions.TryAdd(request, true))
            _ = EvictAsync(new Cluster(handle.SocketPath), request, handle.Ended);
    }

    private static void RecordPeer(GroupMember member, bool wins)
    {
        var id = member.Call.Node.Index + 1;
        Peers[id] = new DlmPeer(id, member.Call.Life, wins);
    }

    private static async Task EvictAsync(Cluster cluster, AskDlmRecovery request, CancellationToken ended)
    {
        while (!ended.IsCancellationRequested)
        {
            try
            {
                var answer = await cluster.CallAsync<DlmRecoveryTold>(request, ended).ConfigureAwait(false);
                var response = answer.Parts[0];
                var hasRestarted = response.Member > request.Fence;
                if (response.MayRecover || hasRestarted) break;
            }
            catch (Exception)
            {
                // A busy node is asked again, and the handle notices a dead one itself.
            }

            await Task.Delay(AskDlmRecovery.Interval).ConfigureAwait(false);
        }

        PendingEvictions.TryRemove(request, out _);
    }
}
