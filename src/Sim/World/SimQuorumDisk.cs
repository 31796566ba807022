using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// One quorum disk. MODEL: a sector is written atomically, even after its call has timed out or its node has died, but
/// before the next write of that node, which waits for it. On a slow disk others can write between the write and the
/// read of a call.
/// </summary>
internal sealed class SimQuorumDisk(World world, string path)
{
    private readonly List<(QuorumDiskCall Call, WitnessExchange Exchange)> _waiting = [];
    private ulong _identity = world.Witnesses.NewIdentity();
    private Payload[] _sectors = [];
    private NodeSet _writing;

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
    /// <param name="mayTake">
    /// Whether the copy may legitimately take the disk over. If not, its write grants no exemption, and the cluster
    /// must still get the vote.
    /// </param>
    public QuorumDiskReply AnswerCopy(NodeId node, QuorumDiskCall call, bool mayTake)
    {
        var writes = call.Identity == _identity;
        if (writes) Store(node, call);
        if (writes && mayTake)
        {
            if (!IsUsedByCopy) world.Witnesses.OnDiskUsedByCopy();
            IsUsedByCopy = true;
        }

        return new QuorumDiskReply(call.Id, _identity, [.. _sectors]);
    }

    public void Ask(QuorumDiskCall call, WitnessExchange exchange)
    {
        Invariant.That(call.Sector.Bytes.Length <= QuorumDiskCall.MaxSectorBytes);
        if (_writing.Contains(exchange.Node))
        {
            exchange.StartTimer();
            _waiting.RemoveAll(each => each.Exchange.IsOver);
            _waiting.Add((call, exchange));
            return;
        }

        _writing += exchange.Node;
        exchange.Travel(path, () => Write(call, exchange));
    }

    private static void Fail(QuorumDiskCall call, WitnessExchange exchange) =>
        exchange.Reply(
            TimeSpan.TicksPerMillisecond, new QuorumDiskReply(call.Id, Identity: 0, Sectors: [], "input/output error"));

    private void Store(NodeId node, QuorumDiskCall call)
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
        if (QuorumDisk.Decode(call.Sector) is { } sector) world.Witnesses.OnWritten(path, sector.Register.Ledger);
    }

    private void Write(QuorumDiskCall call, WitnessExchange exchange)
    {
        var witnesses = world.Witnesses;
        var node = exchange.Node;
        _writing -= node;
        if (call.Identity == _identity && !Has(WitnessFaultKind.Cut) && !Has(WitnessFaultKind.Down))
            Store(node, call);

        if (Has(WitnessFaultKind.Cut)) exchange.StartTimer();
        else if (Has(WitnessFaultKind.Down) || Has(WitnessFaultKind.CrashOnWrite)) Fail(call, exchange);
        else if (Has(WitnessFaultKind.Slow)) exchange.Travel(path, Read);
        else Read();
        var nextIndex = _waiting.FindIndex(each => each.Exchange.Node == node && !each.Exchange.IsOver);
        if (nextIndex >= 0)
        {
            var next = _waiting[nextIndex];
            _waiting.RemoveAt(nextIndex);
            Ask(next.Call, next.Exchange);
        }

        bool Has(WitnessFaultKind how) => witnesses.Has(how, path, node);

        void Read() =>
            exchange.Reply(witnesses.DelayOf(path, node), new QuorumDiskReply(call.Id, _identity, [.. _sectors]));
    }
}
