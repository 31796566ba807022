using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates one quorum disk: a shared disk with one sector for each node. A call writes the caller's sector, provided
/// that the call names the disk's current identity, and then reads all sectors. Erasing the disk changes its identity.
/// </summary>
/// <remarks>
/// MODEL: a sector is written atomically, even if its call has timed out or its node has died. The node's next write
/// waits for that one. On a slow disk, other nodes can write between the write and the read of a call.
/// <para>
/// A "copy" here is a second cluster with the same name and key, such as a restored backup, that uses the same disk.
/// </para>
/// </remarks>
internal sealed class SimQuorumDisk(World world, string path)
{
    // The calls that wait for an earlier write of the same node.
    private readonly List<(QuorumDiskCall Call, WitnessExchange Exchange)> _queuedCalls = [];
    private ulong _identity = world.Witnesses.NewIdentity();
    private Payload[] _sectors = [];
    private NodeSet _nodesWriting;

    /// <summary>
    /// Whether a copy of the cluster that still runs has written to the disk since it was last erased.
    /// </summary>
    public bool IsUsedByCopy { get; set; }

    public void Wipe()
    {
        _identity = world.Witnesses.NewIdentity();
        _sectors = [];
        IsUsedByCopy = false;
    }

    /// <summary>Answers a call from a copy of the cluster at once.</summary>
    /// <param name="mayClaimDisk">
    /// Whether the copy may legitimately take the disk over. If so, its write exempts the real cluster from having to
    /// get the disk's vote.
    /// </param>
    public QuorumDiskReply AnswerCopy(NodeId node, QuorumDiskCall call, bool mayClaimDisk)
    {
        var isIdentityCorrect = call.Identity == _identity;
        if (isIdentityCorrect) StoreSector(node, call);
        if (isIdentityCorrect && mayClaimDisk)
        {
            if (!IsUsedByCopy) world.Witnesses.OnDiskUsedByCopy();
            IsUsedByCopy = true;
        }

        return new QuorumDiskReply(call.Id, _identity, [.. _sectors]);
    }

    public void HandleCall(QuorumDiskCall call, WitnessExchange exchange)
    {
        Invariant.That(call.Sector.Bytes.Length <= QuorumDiskCall.MaxSectorBytes);
        if (_nodesWriting.Contains(exchange.Node))
        {
            // The node's previous write is still in progress. Queue the call, which may time out while it waits.
            exchange.StartTimer();
            _queuedCalls.RemoveAll(each => each.Exchange.IsFinished);
            _queuedCalls.Add((call, exchange));
            return;
        }

        _nodesWriting += exchange.Node;
        exchange.SendRequest(path, () => CompleteCall(call, exchange));
    }

    private static void ReplyWithIoError(QuorumDiskCall call, WitnessExchange exchange) =>
        exchange.SendReply(
            TimeSpan.TicksPerMillisecond, new QuorumDiskReply(call.Id, Identity: 0, Sectors: [], "input/output error"));

    /// <summary>Writes the node's sector, or erases the whole disk if the call asks for that.</summary>
    private void StoreSector(NodeId node, QuorumDiskCall call)
    {
        if (call.Erases)
        {
            Wipe();
            world.Report(
                node: null, new Told("witness", $"the witness {path} is erased for another cluster or generation"));
            return;
        }

        NodeSet.Of(node).MakeRoomIn(ref _sectors);
        _sectors[node.Index] = call.Sector;

        // Show the simulator's checks the record of votes (the ledger) that the sector contains.
        if (QuorumDiskDevice.DecodeSector(call.Sector) is { } sector)
            world.Witnesses.OnLedgerStored(path, sector.Register.Ledger);
    }

    /// <summary>Runs when a call reaches the disk: writes, replies, and starts the node's next queued call.</summary>
    private void CompleteCall(QuorumDiskCall call, WitnessExchange exchange)
    {
        var witnesses = world.Witnesses;
        var node = exchange.Node;
        _nodesWriting -= node;
        if (call.Identity == _identity && !HasFault(WitnessFaultKind.Cut) && !HasFault(WitnessFaultKind.Down))
            StoreSector(node, call);

        // A cut link loses the reply, so the call times out. On a slow disk, the read is a second, delayed request.
        if (HasFault(WitnessFaultKind.Cut)) exchange.StartTimer();
        else if (HasFault(WitnessFaultKind.Down) || HasFault(WitnessFaultKind.CrashOnWrite))
            ReplyWithIoError(call, exchange);
        else if (HasFault(WitnessFaultKind.Slow)) exchange.SendRequest(path, ReplyWithSectors);
        else ReplyWithSectors();

        var nextIndex = _queuedCalls.FindIndex(each => each.Exchange.Node == node && !each.Exchange.IsFinished);
        if (nextIndex >= 0)
        {
            var next = _queuedCalls[nextIndex];
            _queuedCalls.RemoveAt(nextIndex);
            HandleCall(next.Call, next.Exchange);
        }

        bool HasFault(WitnessFaultKind kind) => witnesses.HasFault(kind, path, node);

        void ReplyWithSectors() =>
            exchange.SendReply(witnesses.DrawDelay(path, node), new QuorumDiskReply(call.Id, _identity, [.. _sectors]));
    }
}
