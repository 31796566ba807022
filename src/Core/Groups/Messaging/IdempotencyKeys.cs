using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Remembers the idempotency keys of the latest send requests that this incarnation has accepted, so that a retry sends
/// nothing twice.
/// </summary>
/// <remarks>
/// Groups write nothing and work in every partition, so no other incarnation or node can know whether a message was
/// received. A request with a key therefore names the incarnation that keeps the key.
/// </remarks>
internal sealed class IdempotencyKeys(string node)
{
    private const int Max = 1000;

    private readonly SortedDictionary<string, PendingSend> _speeches = new(StringComparer.Ordinal);
    private readonly Queue<string> _inOrder = new();

    /// <summary>Checks a request's idempotency key, and returns the object that tracks the new send.</summary>
    /// <returns>Null if the request is answered here, and nothing is to be sent.</returns>
    public PendingSend? Admit(SayInGroup say, ulong incarnation, Effects effects)
    {
        var speech = new PendingSend(say.Call, say.Messages.Count, say.NeedsQuorum);
        // Once is the key. Node and Life name the node and incarnation that keep it.
        if (say.Once == "") return speech;
        if (say.Node != node || say.Life != incarnation)
        {
            var lacksNodeOrIncarnation = say.Node == "" || say.Life == 0;
            speech.End(lacksNodeOrIncarnation ? GroupOutcome.Invalid : GroupOutcome.Unknown, effects);
            return null;
        }

        // The length keeps different pairs of group and key from giving the same text.
        var key = $"{say.Group.Length} {say.Group}{say.Once}";
        if (!_speeches.TryGetValue(key, out var first))
        {
            if (_inOrder.Count == Max) _speeches.Remove(_inOrder.Dequeue());
            _inOrder.Enqueue(key);
        }
        else if (first.Outcome is null)
        {
            // Only the newest call waits for the outcome, so retries use no extra memory.
            effects.Answer(first.Call, new SaidInGroup(GroupOutcome.Unknown));
            first.Call = say.Call;
            return null;
        }
        else if (first.Outcome is GroupOutcome.Done or GroupOutcome.Unknown)
        {
            speech.End(first.Outcome.Value, effects);
            return null;
        }

        // A refused request has sent nothing, so its retry is treated as new.
        _speeches[key] = speech;
        Invariant.That(_speeches.Count == _inOrder.Count);
        return speech;
    }
}
