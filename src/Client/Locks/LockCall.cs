using Ocf.Hosting;
using Ocf.Locks;

namespace Ocf.Client;

/// <summary>
/// An open request on a <see cref="LockConnection"/>. The requester awaits its first answer, and an optional listener
/// receives every answer.
/// </summary>
internal sealed class LockCall(ulong number, Action<ClientTold?>? listener)
{
    private readonly TaskCompletionSource<ClientTold?> _firstAnswer = new();
    private bool _isAnswered;

    public ulong Number => number;

    /// <summary>
    /// Whether an older node may not know this type of request. Such a node cannot decode the request, so its refusal
    /// carries no call number.
    /// </summary>
    public bool IsUnknownToOlderNodes { get; init; }

    /// <summary>The first answer; null if the connection ends before it.</summary>
    public Task<ClientTold?> FirstAnswer => _firstAnswer.Task;

    /// <summary>Returns the outcome in an answer, or <see cref="LockOutcome.Lost"/> if there is no answer.</summary>
    /// <param name="response">The answer.</param>
    /// <param name="name">The name of the lock or lockspace, for error messages.</param>
    /// <exception cref="Exception">The outcome is an error for every kind of request, such as a deadlock.</exception>
    public static LockOutcome GetOutcomeOrThrow(ClientTold? response, string name)
    {
        if (response is null or { Status: ClientStatus.Lost }) return LockOutcome.Lost;
        if (response.Answer is not LockTold answer)
            throw new RequestRefusedException(response.Why) { IsForbidden = response.Status == ClientStatus.Forbidden };
        var refusal = answer.Outcome switch
        {
            LockOutcome.Deadlock =>
                throw new DeadlockException($"'{name}' and other locks would wait for each other for ever"),
            LockOutcome.Full => throw new TooManyLocksException(
                $"'{name}': a node has at most {LockLimits.OnNode} locks, and {LockLimits.OnName} of one name"),
            LockOutcome.Invalid => answer.Why,
            LockOutcome.InProgress => "a conversion is under way",
            LockOutcome.ParentNotGranted => "the parent lock or the lockspace was released, or is lost",
            LockOutcome.HasChildren => "there are locks below it",
            LockOutcome.Exists => "the lockspace exists already",
            LockOutcome.Mismatch => "other clients have the lockspace open with other options",
            LockOutcome.Forbidden => "the lockspace is restricted to clients that open it as administrators",
            _ => null,
        };
        return refusal is null ? answer.Outcome : throw new RequestRefusedException($"'{name}': {refusal}");
    }

    /// <summary>Passes an answer to the listener.</summary>
    /// <returns>True for the first answer, with which the caller must complete the call.</returns>
    public bool Receive(ClientTold? response)
    {
        listener?.Invoke(response);
        var isFirst = !_isAnswered;
        _isAnswered = true;
        return isFirst;
    }

    /// <summary>Completes the call, which runs the waiting client's continuation on this thread.</summary>
    public void Complete(ClientTold? response) => _firstAnswer.SetResult(response);

    /// <summary>Completes the call with null, because the connection has ended.</summary>
    public void Abort()
    {
        // Complete on the thread pool, so that the client's continuation does not run on the caller's thread.
        if (Receive(response: null)) _ = Task.Run(() => Complete(response: null));
    }
}
