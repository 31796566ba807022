using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>The nodes that this node has seen. Written only by a node that has run without startup fencing.</summary>
/// <param name="Boot">Identifies the machine's boot, which distinguishes a daemon restart from a reboot.</param>
/// <param name="Lost">The seen nodes that were absent from this node's last view.</param>
[Wire(7, 36), Since(FeatureLevel.RememberedNodes)]
internal sealed partial record SeenRecord([Max(255)] string Boot, NodeSet Seen, NodeSet Lost) : Record;

/// <summary>
/// Remembers the nodes that earlier incarnations of this node have seen, and that may therefore run resources (paper
/// 4.4.3). Startup fencing is the option that also fences absent nodes which were never seen. With that option off,
/// only seen nodes are fenced, so a restart of the daemon must not forget them (scenario
/// <c>a-lost-node-stays-seen-when-the-other-daemons-restart</c>).
/// </summary>
/// <remarks>
/// A reboot forgets the members of the last view. The operator accepts that risk by turning startup fencing off: after
/// a power failure of the whole cluster an absent node counts as off (scenario
/// <c>without-startup-fencing-an-absent-node-delays-nothing</c>).
/// </remarks>
internal sealed class RememberedNodes(ManagerView view)
{
    private SeenRecord? _stored;
    private string _bootId = "";

    /// <summary>The nodes that earlier incarnations have seen, as restored at startup.</summary>
    public NodeSet Nodes { get; private set; }

    /// <summary>
    /// Returns the nodes that have ever been in a view: those whose entry in <paramref name="lastSeen"/> is not zero.
    /// This is the fallback when there is no <see cref="SeenRecord"/> to distinguish a reboot from a restart.
    /// </summary>
    public static NodeSet FromLastSeen(IReadOnlyList<ulong> lastSeen)
    {
        var nodes = NodeSet.Empty;
        for (var i = 0; i < lastSeen.Count; i++)
            if (lastSeen[i] > 0)
                nodes += new NodeId((byte)i);
        return nodes;
    }

    public void OnStarted(Started started)
    {
        _bootId = started.Boot;
        _stored = started.Records.OfType<SeenRecord>().SingleOrDefault();
        if (_stored is null)
        {
            Nodes = FromLastSeen(started.History?.LastSeen ?? []);
            return;
        }
        // A restart of the daemon keeps all seen nodes. A reboot keeps only those that were already lost before it.
        var isSameBoot = _stored.Boot == _bootId;
        Nodes = isSameBoot ? _stored.Seen : _stored.Lost;
    }

    /// <summary>
    /// Persists the seen nodes. Call it before reporting to the coordinator, which starts nothing without that report.
    /// </summary>
    public void Store(View current, NodeSet seen, Effects effects)
    {
        if (current.Level < FeatureLevel.RememberedNodes) return;
        // With startup fencing, unseen nodes are fenced too, so no record is needed. An existing one is kept current.
        if (_stored is null && view.Configuration.Properties.StartupFencing) return;
        var allSeen = Nodes | seen;
        var record = new SeenRecord(_bootId, Seen: allSeen, Lost: allSeen - current.Nodes);
        if (record == _stored) return;
        _stored = record;
        effects.Write(record);
    }
}
