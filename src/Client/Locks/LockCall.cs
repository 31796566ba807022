using Ocf.Hosting;
using Ocf.Locks;

namespace Ocf.Client;

/// <summary>One request on a <see cref="LockLine"/>.</summary>
internal sealed class LockCall(ulong number, Action<ClientTold?>? listener)
{
    private readonly TaskCompletionSource<ClientTold?> _first = new();
    private bool _isAnswered;

    public ulong Number => number;

    /// <summary>A node of an earlier release cannot read the request, and refuses it without its number.</summary>
    public bool IsOfThisRelease { get; init; }

    /// <summary>The first answer; null if the connection ends before it.</summary>
    public Task<ClientTold?> First => _first.Task;

    /// <summary>The outcome in an answer. Without an answer it is <see cref="LockOutcome.Lost"/>.</summary>
    /// <param name="told">The answer.</param>
    /// <param name="name">That of the lock or lockspace.</param>
    /// <exception cref="Exception">The outcome is an error, whatever was asked.</exception>
    public static LockOutcome OutcomeOf(ClientTold? told, string name)
    {
        if (told is null or { Status: ClientStatus.Lost }) return LockOutcome.Lost;
        if (told.Answer is not LockTold answer)
            throw new RequestRefusedException(told.Why) { IsForbidden = told.Status == ClientStatus.Forbidden };
        var why = answer.Outcome switch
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
        return why is null ? answer.Outcome : throw new RequestRefusedException($"'{name}': {why}");
    }

    /// <returns>True for the first answer, with which the call has to be completed.</returns>
    public bool Receive(ClientTold? told)
    {
        listener?.Invoke(told);
        var isFirst = !_isAnswered;
        _isAnswered = true;
        return isFirst;
    }

    /// <summary>Runs the client that waits.</summary>
    public void Complete(ClientTold? told) => _first.SetResult(told);

    /// <summary>The connection has ended.</summary>
    public void Abort()
    {
        if (Receive(null)) _ = Task.Run(() => Complete(null));
    }
}
