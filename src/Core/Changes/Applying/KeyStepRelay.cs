using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Forwards the steps of a key rotation to the nodes that must run them. The steps only add and delete key files that
/// no node uses, so any step may safely be lost or repeated. Only a revision changes the keys in use
/// (<see cref="ChangeRules.CheckKeys"/>).
/// </summary>
internal sealed class KeyStepRelay(ChangeContext context, RevisionFollower follower)
{
    private const int MaxPendingSteps = 64;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    // The callbacks for the steps that this node has sent and that are not answered yet, by id.
    private readonly SortedList<long, Action<KeyResult, Effects>> _pendingCallbacks = [];

    // A step travels from Send as KeyStepWanted to the target node. That node passes it to its host as a KeyCall, gets
    // a KeyReply, and answers with KeyStepDone.
    // The steps that peers have requested and that this node's host is carrying out, by the id of the KeyCall.
    private readonly SortedList<long, (NodeId From, KeyStepWanted Wanted)> _runningSteps = [];
    private ulong _incarnation;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                _incarnation = started.Incarnation;
                break;
            case RunKeyStep request:
                OnClientRequest(request, effects);
                break;
            case KeyStepWanted peerRequest:
                OnPeerRequest(input.From, peerRequest, effects);
                break;
            case KeyReply reply when _runningSteps.Remove(reply.Id, out var call):
                effects.Send(call.From, new KeyStepDone(call.Wanted.Incarnation, call.Wanted.Id, reply.Result));
                break;
            case KeyStepDone done
                when done.Incarnation == _incarnation && _pendingCallbacks.Remove(done.Id, out var onResult):
                onResult(done.Result, effects);
                break;
            case ChangeTimer timer when _pendingCallbacks.Remove(timer.Id, out var onResult):
                onResult(CreateTransientFailure("it does not answer"), effects);
                break;
        }
    }

    /// <summary>Asks a node to run a step. A null node stands for a name that is not configured.</summary>
    /// <param name="onResult">Called exactly once with the result, even if the node does not answer.</param>
    public void Send(NodeId? node, KeyStep step, Effects effects, Action<KeyResult, Effects> onResult)
    {
        if (FindReasonNotToSend(node) is { } refusal)
        {
            onResult(refusal, effects);
            return;
        }

        var id = context.NextId();
        _pendingCallbacks[id] = onResult;
        effects.Send(node.GetValueOrDefault(), new KeyStepWanted(_incarnation, id, step));
        effects.After(Timeout, new ChangeTimer(id));
    }

    /// <summary>Returns a failure that a later attempt may overcome.</summary>
    private static KeyResult CreateTransientFailure(string reason) => new(reason, Arbiters: [], IsTransient: true);

    /// <summary>
    /// Forwards a step that a client requests. Only older clients do so: the command line of version 0.3.0 drives the
    /// rotation itself, step by step.
    /// </summary>
    private void OnClientRequest(RunKeyStep request, Effects effects) => Send(
        context.Configuration.FindNode(request.Node), request.Step, effects,
        (result, laterEffects) => laterEffects.Answer(request.Call, new KeyStepEnded(result)));

    /// <summary>Returns why no step can be sent to the node now, or null if one can.</summary>
    private KeyResult? FindReasonNotToSend(NodeId? node)
    {
        if (context.IsRemote) return new("a remote node only runs resources: ask on a member", Arbiters: []);
        if (!context.IsQuorate) return CreateTransientFailure("this node has no quorum");
        if (context.Level < FeatureLevel.KeyRotation)
            return new(
                $"a rotation needs protocol level {FeatureLevel.KeyRotation}; first upgrade all nodes", Arbiters: []);
        if (node is not { } target || !context.PresentNodes.Contains(target))
            return CreateTransientFailure("it is away");
        if (_pendingCallbacks.Count == MaxPendingSteps)
            return CreateTransientFailure($"{MaxPendingSteps} steps wait at this node");
        return null;
    }

    private void OnPeerRequest(NodeId from, KeyStepWanted peerRequest, Effects effects)
    {
        // Drop the request. The sender retries, by which time this node may have a view that allows an answer.
        if (context.Level < FeatureLevel.KeyRotation || _runningSteps.Count == MaxPendingSteps) return;
        // Defer the step, because a revision that this node has yet to apply may need a file that the step deletes.
        var requiredRevision = Math.Max(peerRequest.Step.Revision, follower.NewestRevision);
        if (requiredRevision > context.Revision)
        {
            var reason = follower.LagReason ?? $"it does not run change {requiredRevision} yet";
            effects.Send(
                from, new KeyStepDone(peerRequest.Incarnation, peerRequest.Id, CreateTransientFailure(reason)));
            return;
        }

        var id = context.NextId();
        _runningSteps[id] = (from, peerRequest);
        effects.Ask(new KeyCall(id, peerRequest.Step));
    }
}
