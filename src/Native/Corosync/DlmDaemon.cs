using System.Collections.Concurrent;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Native;

/// <summary>
/// What the libraries do for <c>dlm_controld</c> alone (paper 4.8.2). docs/internals/kernel-dlm.md has the argument.
/// </summary>
internal static class DlmDaemon
{
    private static readonly bool IsThisProcess = PacemakerGuard.Program == "dlm_controld";

    /// <summary>The group of all daemons. Each lockspace has another one.</summary>
    private static readonly string Group = GroupName.Of("dlm:controld\0"u8);

    private static readonly ConcurrentDictionary<int, DlmPeer> Peers = [];
    private static readonly ConcurrentDictionary<AskDlmRecovery, bool> Evictions = [];

    /// <summary>Started otherwise, it has unchecked settings, and holds locks after its node has left.</summary>
    public static void RequireAgent()
    {
        if (IsThisProcess && Environment.GetEnvironmentVariable(DlmPeer.Variable) is null)
            throw PacemakerGuard.Refuse(
                $"ocf: dlm_controld must be started by Ocf; disable dlm.service, and add a clone of {KernelDlm.Agent}");
    }

    /// <summary>A new daemon would take the locks of a node that was lost before it joined.</summary>
    public static void OnJoined(CorosyncHandle handle, string group)
    {
        if (!IsThisProcess || group != Group) return;
        while (handle.Ask<DlmRecoveryTold>(new AskDlmRecovery()) is { IsAllKnown: false } told)
        {
            if (told.Refusal != "") throw PacemakerGuard.Refuse($"ocf: {told.Refusal}");
            Thread.Sleep(AskDlmRecovery.Interval);
        }
    }

    /// <summary>On the daemon's thread, before it learns of the change, and so before it starts a helper.</summary>
    public static void OnChange(string group, GroupMembers change, GroupMember? own)
    {
        if (!IsThisProcess || group != Group) return;
        foreach (var gone in change.Gone) Note(gone.Member, wins: false);
        foreach (var member in change.Members) Note(member, wins: member.Call.Node.Index < own?.Call.Node.Index);
        // With the old value a helper would accept an earlier fencing.
        if (Libc.SetVariable(DlmPeer.Variable, DlmPeer.Format(Peers.Values), overwrite: 1) != 0) Libc.Exit(1);
    }

    /// <summary>
    /// The daemon wants a member with stale locks removed. It asks only once and must not be kept waiting, so the
    /// request is repeated here until that incarnation is over.
    /// </summary>
    public static void Evict(CorosyncHandle handle, int id)
    {
        if (!IsThisProcess) throw new CsException(CsError.NotSupported, "use 'ocf fence' or 'ocf node leave'");
        if (!Peers.TryGetValue(id, out var peer)) throw new CsException(CsError.NotExist, $"node {id} runs no DLM");
        var request = new AskDlmRecovery(peer.Number, peer.Incarnation, Fence: peer.Incarnation);
        if (Evictions.TryAdd(request, true)) _ = EvictAsync(new Cluster(handle.SocketPath), request, handle.Ended);
    }

    private static void Note(GroupMember member, bool wins)
    {
        var id = member.Call.Node.Index + 1;
        Peers[id] = new DlmPeer(id, member.Call.Life, wins);
    }

    private static async Task EvictAsync(Cluster cluster, AskDlmRecovery request, CancellationToken ended)
    {
        for (; !ended.IsCancellationRequested; await Task.Delay(AskDlmRecovery.Interval).ConfigureAwait(false))
        {
            try
            {
                var told = (await cluster.CallAsync<DlmRecoveryTold>(request, ended).ConfigureAwait(false)).Parts[0];
                if (told.MayRecover || told.Member > request.Fence) break;
            }
            catch (Exception)
            {
                // A busy node is asked again, and the handle notices a dead one itself.
            }
        }

        Evictions.TryRemove(request, out _);
    }
}
