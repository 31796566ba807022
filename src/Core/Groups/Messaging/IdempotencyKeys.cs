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
internal sealed class IdempotencyKeys(string nodeName)
{
    private const int MaxKeys = 1000;

    private readonly SortedDictionary<string, PendingSend> _sendsByKey = new(StringComparer.Ordinal);
    private readonly Queue<string> _keysOldestFirst = new();

    /// <summary>Checks a request's idempotency key, and returns the object that tracks the new send.</summary>
    /// <returns>Null if the request is answered here, and nothing is to be sent.</returns>
    public PendingSend? Admit(SayInGroup request, ulong incarnation, Effects effects)
    {
        var pendingSend = new PendingSend(request.Call, request.Messages.Count, request.NeedsQuorum);
        // Once is the idempotency key. Node and Life name the node and incarnation that keep the key.
        var hasKey = request.Once != "";
        if (!hasKey) return pendingSend;
        if (request.Node != nodeName || request.Life != incarnation)
        {
            // Another node or incarnation keeps the key, so this one cannot know whether the message was sent.
            var lacksNodeOrIncarnation = request.Node == "" || request.Life == 0;
            pendingSend.Complete(lacksNodeOrIncarnation ? GroupOutcome.Invalid : GroupOutcome.Unknown, effects);
            return null;
        }

        // The length keeps different pairs of group and key from giving the same text.
        var key = $"{request.Group.Length} {request.Group}{request.Once}";
        if (!_sendsByKey.TryGetValue(key, out var original))
        {
            // The key is new. Make room for it by forgetting the oldest key.
            if (_keysOldestFirst.Count == MaxKeys) _sendsByKey.Remove(_keysOldestFirst.Dequeue());
            _keysOldestFirst.Enqueue(key);
        }
        else if (original.Outcome is null)
        {
            // The original is still in progress. End its call and let the retry wait in its place, so that retries use
            // no extra memory.
            effects.Answer(original.Call, new SaidInGroup(GroupOutcome.Unknown));
            original.Call = request.Call;
            return null;
        }
        else if (original.Outcome is GroupOutcome.Done or GroupOutcome.Unknown)
        {
            // The original was sent, or may have been, so repeat its outcome.
            pendingSend.Complete(original.Outcome.Value, effects);
            return null;
        }

        // Either the key is new, or the original was refused. A refused request has sent nothing, so send the retry.
        _sendsByKey[key] = pendingSend;
        Invariant.That(_sendsByKey.Count == _keysOldestFirst.Count);
        return pendingSend;
    }
}
