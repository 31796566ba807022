using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>
/// Has each node delete the keys that were generated for a rotation which was then refused or cancelled. Such a
/// rotation has committed no revision, so no node will ever need its keys.
/// </summary>
/// <remarks>
/// The coordinator asks all nodes in each view, for as long as that rotation is the latest procedure. So the keys are
/// deleted even if the driver has crashed, and on a node that returns later. The request names the rotation, so a
/// delayed one cannot delete the key of the next rotation.
/// </remarks>
internal sealed class RefusedKeyCleaner(ChangeContext context, KeyStepRelay relay)
{
    // The rotation and the view to which the sets below refer.
    private (ulong Rotation, ViewId View) _subject;
    private NodeSet _askedNodes;

    // The nodes that are asked again when the timer fires.
    private NodeSet _nodesToRetry;
    private long _timerId;

    public void Step(in Input input, Procedure? latest, Effects effects)
    {
        if (latest is not { State: ProcedureState.Refused, Goal.Kind: ProcedureKind.RotateKey, Number: > 0 }) return;
        if (!context.IsStateCurrent || context.View is not { } view || view.Coordinator != context.Self) return;
        if (_subject != (latest.Number, view.Id))
        {
            _subject = (latest.Number, view.Id);
            _askedNodes = NodeSet.Empty;
        }

        if (input.Event is ChangeTimer timer && timer.Id == _timerId)
        {
            _askedNodes -= _nodesToRetry;
            _nodesToRetry = NodeSet.Empty;
        }

        foreach (var node in context.PresentNodes - _askedNodes) Ask(node, latest.Number, effects);
    }

    private void Ask(NodeId node, ulong rotation, Effects effects)
    {
        _askedNodes += node;
        var step = new KeyStep(KeyAction.Delete, context.Revision, RefusedRotation: rotation);
        relay.Send(node, step, effects, (result, laterEffects) =>
        {
            if (!result.IsTransient) return;
            _nodesToRetry += node;
            _timerId = context.NextId();
            laterEffects.After(context.Configuration.Timing.Token, new ChangeTimer(_timerId));
        });
    }
}
