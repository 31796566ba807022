namespace Ocf.Native;

/// <summary>The handle that <c>ocf_membership_watch</c> returns. It makes a callback for each view.</summary>
internal sealed class MembershipStream(Session session, Action<ViewDelta, Errno> callback) : CallbackStream(session)
{
    /// <summary>The size that is counted against the callback backlog for each member of a view.</summary>
    private const int NodeBytes = 64;

    // Needs no lock, because only callbacks use it and they run one at a time.
    private readonly ViewHistory _history = new();

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        await foreach (var view in Session.Stack.WatchAsync(cancellation))
            Post(view.Members.Length * NodeBytes, () => callback(_history.Add(view), 0));
    }

    protected override void OnEnd(Errno error) => callback(_history.Evict(), error);
}

/// <summary>The handle that <c>ocf_quorum_watch</c> returns. It makes a callback for each change of quorum.</summary>
internal sealed class QuorumStream(Session session, Action<bool, Errno> callback) : CallbackStream(session)
{
    protected override async Task RunAsync(CancellationToken cancellation)
    {
        bool? previous = null;
        await foreach (var isQuorate in Session.Stack.WatchQuorumAsync(cancellation))
        {
            if (isQuorate != previous) Post(bytes: 0, () => callback(isQuorate, 0));
            previous = isQuorate;
        }
    }

    protected override void OnEnd(Errno error) => callback(false, error);
}
