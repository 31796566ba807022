using Ocf.Client;
using Ocf.Locks;

namespace Ocf.Native;

/// <summary>
/// Manages a lockspace's existence on this node, independently of any handle. In libdlm a lockspace stays on a node
/// from its creation to its release, even if nobody has it open. To emulate that, each node holds one orphan lock in
/// it, called the anchor. An orphan lock is one that has outlived the process that acquired it.
/// </summary>
internal sealed class NodeLockspace(Cluster cluster, LockspaceClient client)
{
    private const string AnchorProgram = "libdlm";

    /// <summary>The node id that stands for this node.</summary>
    private const int LocalNodeId = 0;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    public async Task OpenAsync()
    {
        if (!await client.TryOpenAsync().ConfigureAwait(false))
            throw new ErrnoException(Errno.ENOENT, $"there is no lockspace '{client.Name}'");
    }

    public async Task CreateAsync(bool isRestricted, bool isExclusive)
    {
        try
        {
            await client.CreateAsync(isRestricted).ConfigureAwait(false);
        }
        catch (ErrnoException fault) when (fault.Errno == Errno.EACCES)
        {
            throw new ErrnoException(Errno.EPERM, fault.Message);
        }

        // The default lockspace, whose name is empty, always exists and has no anchor.
        var isNew = client.Name != "" && await TryCreateAnchorAsync().ConfigureAwait(false);
        if (isExclusive && !isNew) throw new ErrnoException(Errno.EEXIST, "the lockspace exists on this node");
    }

    public async Task ThrowIfInUseAsync()
    {
        var localNode = await GetNodeNameAsync(LocalNodeId).ConfigureAwait(false);
        var locks = await ListLocksAsync(localNode).ConfigureAwait(false);
        if (locks.Any())
            throw new ErrnoException(Errno.EBUSY, "the lockspace has locks on this node");
    }

    /// <summary>Releases the anchor and all other orphans of this node.</summary>
    public async Task ReleaseAsync()
    {
        // Skip the default lockspace, whose orphans may belong to clients that do not use libdlm.
        if (client.Name == "") return;
        var localNode = await GetNodeNameAsync(LocalNodeId).ConfigureAwait(false);
        await PurgeAsync(localNode, program: "").ConfigureAwait(false);
    }

    /// <summary>Releases the orphan locks that processes have left on a node. Keeps the anchor.</summary>
    /// <param name="nodeId">Zero for this node.</param>
    /// <param name="processId">Zero for all processes.</param>
    public async Task PurgeAsync(int nodeId, int processId)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(processId);
        var node = await GetNodeNameAsync(nodeId).ConfigureAwait(false);
        // A lock's program name ends with the label of its process. The empty label matches every program.
        var processLabel = processId == 0 ? "" : LockspaceClient.FormatProcessLabel(processId);
        var purgedPrograms = new HashSet<string>();
        // Repeat until nothing new is found, because a listing shows only the first locks of each name.
        int previousCount;
        do
        {
            previousCount = purgedPrograms.Count;
            foreach (var entry in await ListLocksAsync(node).ConfigureAwait(false))
            {
                var isOrphanOfProcess =
                    entry.IsOrphan && entry.Program.EndsWith(processLabel, StringComparison.Ordinal);
                if (!isOrphanOfProcess) continue;
                if (purgedPrograms.Add(entry.Program)) await PurgeAsync(node, entry.Program).ConfigureAwait(false);
            }
        }
        while (purgedPrograms.Count > previousCount);
    }

    /// <summary>Creates this node's anchor lock. Returns false if it already exists.</summary>
    private async Task<bool> TryCreateAnchorAsync()
    {
        // The name is longer than any that a libdlm client can use, so it cannot collide.
        var name = await GetNodeNameAsync(LocalNodeId).ConfigureAwait(false)
            + " keeps this lockspace of libdlm until a call of dlm_release_lockspace";
        var request = new TakeLock(
            name, LockMode.Exclusive, TimeSpan.Zero, AnchorProgram, Owner: "", (uint)LockFlags.Persistent,
            client.OpeningCallNumber);
        while (true)
        {
            var response = await client.RequestAsync(request).ConfigureAwait(false);
            // Abandoning a persistent lock turns it into an orphan, which outlives this process.
            lock (client.Gate) client.Channel.Abandon(response.Call);
            if (LockFaults.FromResponse(response, client.Name) is not { } fault) return true;
            if (response.Answer is LockTold { Outcome: LockOutcome.Busy }) return false;
            if (fault.Errno != Errno.EAGAIN) throw fault;
            // As in the kernel, a creation waits for the end of a recovery.
            await Task.Delay(RetryDelay).ConfigureAwait(false);
        }
    }

    private async Task PurgeAsync(string node, string program)
    {
        var response = await client.RequestAsync(new PurgeLocks(client.OpeningCallNumber, Name: "", node, program))
            .ConfigureAwait(false);
        if (LockFaults.FromResponse(response, node) is { } fault) throw fault;
    }

    /// <summary>Lists a node's locks in this lockspace, except for the anchor.</summary>
    private async Task<IEnumerable<LockEntry>> ListLocksAsync(string node) =>
        (await cluster.Locks.FindAsync(new LockFilter(Space: client.Name)).ConfigureAwait(false)).Entries
        .Where(each => each.Node == node && each.Program != AnchorProgram);

    /// <summary>Returns a node's name. Its id is its number plus one, and the id zero means this node.</summary>
    private async Task<string> GetNodeNameAsync(int nodeId)
    {
        if (nodeId == LocalNodeId) return (await cluster.GetMembershipAsync().ConfigureAwait(false)).Node;
        var status = await cluster.GetStatusAsync().ConfigureAwait(false);
        return status.Nodes.FirstOrDefault(each => each.Number + 1 == nodeId).Name
            ?? throw new ErrnoException(Errno.EINVAL, $"no node has the id {nodeId}");
    }
}
