using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace Ocf.Native;

/// <summary>
/// Produces the membership events of the OCF draft API, on either cluster stack. It produces none until the client
/// requests them.
/// </summary>
internal sealed class MembershipTopic(Session session)
{
    private readonly Channel<MembershipDetail> _requests = Channel.CreateBounded<MembershipDetail>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest });

    public void Request(MembershipDetail detail)
    {
        if (session.Ended.IsCancellationRequested) throw session.CreateEndedError();
        _requests.Writer.TryWrite(detail);
    }

    /// <summary>
    /// Yields an event with the full membership for each request, and one with the requested detail for each new view.
    /// </summary>
    public async IAsyncEnumerable<(ulong Sequence, byte[] Body)> ReadAsync(
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        using var stopReading = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        await using var views = session.Stack.WatchAsync(stopReading.Token).GetAsyncEnumerator(stopReading.Token);
        await views.MoveNextAsync();
        var history = new ViewHistory();
        var view = views.Current;
        var detail = MembershipDetail.None;
        var sequence = 0UL;
        var nextView = views.MoveNextAsync().AsTask();
        var nextRequest = _requests.Reader.ReadAsync(stopReading.Token).AsTask();
        try
        {
            while (true)
            {
                var firstCompleted = await Task.WhenAny(nextRequest, nextView);
                var isRequest = firstCompleted == nextRequest;
                if (isRequest)
                {
                    detail = await nextRequest;
                    nextRequest = _requests.Reader.ReadAsync(stopReading.Token).AsTask();
                }
                else if (await nextView)
                {
                    view = views.Current;
                    nextView = views.MoveNextAsync().AsTask();
                }
                else
                {
                    yield break;
                }

                if (detail == MembershipDetail.None) continue;
                var body = MembershipBody.Encode(history.Add(view), isRequest ? MembershipDetail.Full : detail);
                // A later request encodes this view again, and must not report its rejoined nodes a second time.
                view = view with { Rejoined = [] };
                sequence++;
                yield return (sequence, body);
            }
        }
        finally
        {
            // End the pending MoveNextAsync first, because an enumerator cannot be disposed during one.
            stopReading.Cancel();
            await ((Task)nextView).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
