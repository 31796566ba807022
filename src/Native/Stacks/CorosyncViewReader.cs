using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Threading.Channels;
using static Ocf.Native.CorosyncImports;

namespace Ocf.Native;

/// <summary>
/// Streams the views that Corosync's quorum service reports, for <see cref="CorosyncStack"/>. That service knows no
/// node names, so each node's name is its id.
/// </summary>
/// <remarks>
/// A ring is Corosync's name for one membership, and its id becomes the id of the view. Corosync calls
/// <see cref="OnNodes"/> with the nodes that have left, and <see cref="OnQuorum"/> with each ring and its quorum state.
/// The callbacks are static, and find their reader through <c>Current</c>.
/// </remarks>
internal sealed class CorosyncViewReader : CorosyncConnection
{
    /// <summary><c>QUORUM_MODEL_V1</c>, which adds the callback for the node list.</summary>
    private const int QuorumModel = 1;
    private const int MaxUnreadViews = 1024;
    private const uint TrackCurrentAndChanges = 3;

    private readonly Channel<NodeView> _views = Channel.CreateBounded<NodeView>(MaxUnreadViews);
    private (Ring Ring, uint Quorate) _lastReported;

    // The nodes that have left since the last reported ring. Any of them that is in the next ring has rejoined.
    private uint[] _departedNodes = [];

    // Zero if Corosync has no quorum provider.
    private uint _quorumType;

    public static async IAsyncEnumerable<NodeView> ReadAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        using var stopSource = new CancellationTokenSource();
        var reader = new CorosyncViewReader();
        reader.Start(stopSource.Token);
        try
        {
            await reader.RetryAsync(reader.StartTracking, cancellation);
            await foreach (var view in reader._views.Reader.ReadAllAsync(cancellation)) yield return view;
            // The channel closes when the connection ends. Awaiting Ended then throws the reason for that end.
            await reader.Ended.WaitAsync(cancellation);
        }
        finally
        {
            stopSource.Cancel();
        }
    }

    protected override unsafe int Initialize(out ulong handle)
    {
        // The fields of quorum_model_v1_data_t.
        var data = stackalloc void*[]
        {
            (void*)QuorumModel,
            (delegate* unmanaged<ulong, uint, Ring, int, uint*, void>)&OnQuorum,
            (delegate* unmanaged<ulong, Ring, int, uint*, int, uint*, int, uint*, void>)&OnNodes,
        };
        return QuorumModelInitialize(out handle, QuorumModel, data, out _quorumType, context: 0);
    }

    protected override int GetFd(out int fd) => QuorumFdGet(Handle, out fd);

    protected override int Dispatch() => QuorumDispatch(Handle, DispatchOne);

    protected override void Close()
    {
        _views.Writer.TryComplete();
        QuorumFinalize(Handle);
    }

    [UnmanagedCallersOnly]
    private static unsafe void OnNodes(
        ulong handle, Ring ring, int count, uint* members, int joinedCount, uint* joined, int leftCount, uint* left)
    {
        if (Current is CorosyncViewReader self)
            self._departedNodes = [.. self._departedNodes.Union(new Span<uint>(left, leftCount).ToArray())];
    }

    [UnmanagedCallersOnly]
    private static unsafe void OnQuorum(ulong handle, uint quorate, Ring ring, int count, uint* members) =>
        (Current as CorosyncViewReader)?.PublishView(ring, quorate, new Span<uint>(members, count).ToArray());

    private void PublishView(Ring ring, uint quorate, uint[] ids)
    {
        if (_lastReported == (ring, quorate)) return;
        ViewNode[] members = [.. ids.Order().Select(id => new ViewNode(id, $"{id}", Incarnation: 0))];
        var view = new NodeView(ring.Sequence, ring.Node, Local: 0, quorate != 0, members);
        if (_lastReported.Ring != ring)
        {
            view = view with { Rejoined = [.. _departedNodes.Intersect(ids)] };
            _departedNodes = [];
        }
        _lastReported = (ring, quorate);
        if (!_views.Writer.TryWrite(view))
            _views.Writer.TryComplete(new ErrnoException(Errno.ENOBUFS, $"{MaxUnreadViews} views were left unread"));
    }

    private int StartTracking() => _quorumType > 0
        ? QuorumTrackstart(Handle, TrackCurrentAndChanges)
        : throw new ErrnoException(
            Errno.ENOTSUP, "corosync: no views are reported; set quorum.provider to corosync_votequorum");

    /// <summary><c>struct quorum_ring_id</c>.</summary>
    private readonly record struct Ring(uint Node, ulong Sequence);
}
