using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Takes the steps of a key rotation to their machines. They only add and delete files that no node uses, so any of
/// them may be lost or repeated. A revision alone changes the keys in use (<see cref="ChangeRules.JudgeKeys"/>).
/// </summary>
internal sealed class KeyRelay(ChangeContext context, RevisionFollower follower)
{
    private const int MaxWaiting = 64;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private readonly SortedList<long, ClientCall> _sent = [];
    private readonly SortedList<long, (NodeId From, KeyStepWanted Wanted)> _running = [];
    private ulong _incarnation;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                _incarnation = started.Incarnation;
                break;
            case RunKeyStep request:
                OnRequest(request, effects);
                break;
            case KeyStepWanted wanted:
                OnWanted(input.From, wanted, effects);
                break;
            case KeyReply reply when _running.Remove(reply.Id, out var call):
                effects.Send(call.From, new KeyStepDone(call.Wanted.Incarnation, call.Wanted.Id, reply.Result));
                break;
            case KeyStepDone done when done.Incarnation == _incarnation && _sent.Remove(done.Id, out var call):
                effects.Answer(call, new KeyStepEnded(done.Result));
                break;
            case ChangeTimer timer when _sent.Remove(timer.Id, out var call):
                effects.Answer(call, new KeyStepEnded(Later("it does not answer")));
                break;
        }
    }

    private static KeyResult Later(string why) => new(why, [], IsTransient: true);

    private void OnRequest(RunKeyStep request, Effects effects)
    {
        var node = context.Configuration.FindNode(request.Node);
        if (Refusal(node) is { } refusal)
        {
            effects.Answer(request.Call, new KeyStepEnded(refusal));
            return;
        }

        var id = context.NextId();
        _sent[id] = request.Call;
        effects.Send(node.GetValueOrDefault(), new KeyStepWanted(_incarnation, id, request.Step));
        effects.After(Timeout, new ChangeTimer(id));
    }

    private KeyResult? Refusal(NodeId? node) =>
        context.IsRemote ? new("a remote node only runs resources: ask on a member", [])
        : !context.IsQuorate ? Later("this node has no quorum")
        : context.Level < FeatureLevel.KeyRotation
            ? new($"a rotation needs protocol level {FeatureLevel.KeyRotation}; first upgrade all nodes", [])
        : node is not { } known || !context.Present.Contains(known) ? Later("it is away")
        : _sent.Count == MaxWaiting ? Later($"{MaxWaiting} steps wait at this node")
        : null;

    private void OnWanted(NodeId from, KeyStepWanted wanted, Effects effects)
    {
        // The sender asks again when this node has the view that allows an answer.
        if (context.Level < FeatureLevel.KeyRotation || _running.Count == MaxWaiting) return;
        // A revision that the node has yet to apply may need the file that it would delete.
        if (Math.Max(wanted.Step.Revision, follower.Newest) is var due && due > context.Revision)
        {
            var why = follower.Obstacle ?? $"it does not run change {due} yet";
            effects.Send(from, new KeyStepDone(wanted.Incarnation, wanted.Id, Later(why)));
            return;
        }

        var id = context.NextId();
        _running[id] = (from, wanted);
        effects.Ask(new KeyCall(id, wanted.Step));
    }
}
