using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Forwards the steps of a key rotation to the nodes that must run them. The steps only add and delete key files that
/// no node uses, so any step may safely be lost or repeated. Only a revision changes the keys in use
/// (<see cref="ChangeRules.JudgeKeys"/>).
/// </summary>
internal sealed class KeyRelay(ChangeContext context, RevisionFollower follower)
{
    private const int MaxWaiting = 64;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    // The callbacks for the steps that this node has sent and that are not answered yet, by id.
    private readonly SortedList<long, Action<KeyResult, Effects>> _sent = [];

    // The steps that this node's machine is running for a requester, by the id of the call.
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
            case KeyStepDone done when done.Incarnation == _incarnation && _sent.Remove(done.Id, out var then):
                then(done.Result, effects);
                break;
            case ChangeTimer timer when _sent.Remove(timer.Id, out var then):
                then(Later("it does not answer"), effects);
                break;
        }
    }

    /// <summary>Asks a node to run a step. A null node stands for a name that is not configured.</summary>
    /// <param name="then">Called exactly once with the result, even if the node does not answer.</param>
    public void Send(NodeId? node, KeyStep step, Effects effects, Action<KeyResult, Effects> then)
    {
        if (Refusal(node) is { } refusal)
        {
            then(refusal, effects);
            return;
        }

        var id = context.NextId();
        _sent[id] = then;
        effects.Send(node.GetValueOrDefault(), new KeyStepWanted(_incarnation, id, step));
        effects.After(Timeout, new ChangeTimer(id));
    }

    /// <summary>Returns a failure that a later attempt may overcome.</summary>
    private static KeyResult Later(string why) => new(why, Arbiters: [], IsTransient: true);

    /// <summary>
    /// Handles a step that a client requests, because the command line of 0.3.0 drives the rotation itself.
    /// </summary>
    private void OnRequest(RunKeyStep request, Effects effects) => Send(
        context.Configuration.FindNode(request.Node), request.Step, effects,
        (result, later) => later.Answer(request.Call, new KeyStepEnded(result)));

    /// <summary>Returns why no step can be sent to the node now, or null if one can.</summary>
    private KeyResult? Refusal(NodeId? node)
    {
        if (context.IsRemote) return new("a remote node only runs resources: ask on a member", Arbiters: []);
        if (!context.IsQuorate) return Later("this node has no quorum");
        if (context.Level < FeatureLevel.KeyRotation)
            return new(
                $"a rotation needs protocol level {FeatureLevel.KeyRotation}; first upgrade all nodes", Arbiters: []);
        if (node is not { } known || !context.Present.Contains(known)) return Later("it is away");
        if (_sent.Count == MaxWaiting) return Later($"{MaxWaiting} steps wait at this node");
        return null;
    }

    private void OnWanted(NodeId from, KeyStepWanted wanted, Effects effects)
    {
        // Drop the request. The sender retries, by which time this node may have a view that allows an answer.
        if (context.Level < FeatureLevel.KeyRotation || _running.Count == MaxWaiting) return;
        // Defer the step, because a revision that this node has yet to apply may need a file that the step deletes.
        var requiredRevision = Math.Max(wanted.Step.Revision, follower.Newest);
        if (requiredRevision > context.Revision)
        {
            var why = follower.Obstacle ?? $"it does not run change {requiredRevision} yet";
            effects.Send(from, new KeyStepDone(wanted.Incarnation, wanted.Id, Later(why)));
            return;
        }

        var id = context.NextId();
        _running[id] = (from, wanted);
        effects.Ask(new KeyCall(id, wanted.Step));
    }
}
