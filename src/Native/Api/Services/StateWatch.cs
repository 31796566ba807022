using Ocf.Client;

namespace Ocf.Native;

/// <summary>
/// The handle that <c>ocf_state_watch</c> returns. It makes a callback for each update of the watched entries.
/// </summary>
internal sealed class StateWatch(
    Session session, IAsyncEnumerable<StateUpdate> updates, StateCallbacks callbacks, nint context)
    : SessionHandle(session)
{
    protected override async Task HoldAsync()
    {
        await foreach (var update in updates.WithCancellation(Stopped))
            await PostAsync(() => Deliver(update));
    }

    protected override unsafe void OnLost(Exception fault) => PostLoss(fault, callbacks.Lost, context);

    private unsafe void Deliver(StateUpdate update)
    {
        using var arena = new Arena();
        var nativeUpdate = CStateUpdate.Create(update, arena);
        callbacks.Changed(Id, &nativeUpdate, context);
    }
}
