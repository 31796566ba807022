using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The rules by which a client retries one change of the replicated state. The client library and the clients of the
/// simulator both follow them. A session lets the cluster recognise a retry, and so apply the change only once.
/// </summary>
/// <remarks>
/// The caller owns the connection and the clock. It opens a session if <see cref="NeedsSession"/> is true, sends the
/// change with <see cref="Session"/>, and passes the answer to <see cref="OnAttempt"/>. It repeats these steps until
/// that method returns a result.
/// </remarks>
/// <param name="idle">A session that an earlier change has finished using (<see cref="Idle"/>); null for none.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ChangeRetry(SessionSequence? idle)
{
    private static readonly StateResult UnknownResult = new(StateOutcome.Unknown, Revision: 0);

    /// <summary>Whether the client must send <see cref="OpenClientSession"/> before its next attempt.</summary>
    public bool NeedsSession => Session is null;

    /// <summary>
    /// The session and sequence number for the next attempt. It is null until a session is open, and stays null if the
    /// cluster does not support sessions.
    /// </summary>
    public SessionSequence? Session { get; private set; } =
        idle is null ? null : idle with { Sequence = idle.Sequence + 1 };

    /// <summary>The session, for reuse by the next change; null until this change has a definite result.</summary>
    public SessionSequence? Idle { get; private set; }

    /// <summary>Whether an attempt without a result may have taken effect, or may yet.</summary>
    public bool IsInDoubt { get; private set; }

    /// <summary>The result to report if the client's timeout expires now.</summary>
    public StateResult AtTimeout => IsInDoubt ? UnknownResult : new StateResult(StateOutcome.Unavailable, Revision: 0);

    /// <summary>
    /// Handles the answer to <c>OpenClientSession</c>, which has no revision if the cluster does not support sessions.
    /// </summary>
    /// <param name="id">A random number, which identifies the new session.</param>
    public void OnOpened(ClientSessionOpened opened, ulong id)
    {
        Invariant.That(NeedsSession && !IsInDoubt); // A new session would not recognise a retry.
        if (opened.Revision is { } revision) Session = new SessionSequence(id, revision, Sequence: 1);
    }

    /// <summary>Handles the outcome of one attempt, and decides whether to retry.</summary>
    /// <param name="answer">Null if the change was sent, and no answer came.</param>
    /// <returns>The result of the change; null if the client is to try again.</returns>
    public StateResult? OnAttempt(StateResult? answer)
    {
        switch (answer?.Outcome)
        {
            case null or StateOutcome.Unknown:
                IsInDoubt = true;
                // Only a session lets the cluster recognise a retry, so without one the client must give up.
                return Session is null ? UnknownResult : null;
            // This attempt failed and a retry would too, so whether the earlier attempt took effect stays unknown.
            case StateOutcome.SessionExpired or StateOutcome.Invalid when IsInDoubt:
                return UnknownResult;
            case StateOutcome.SessionExpired or StateOutcome.Unavailable when !IsInDoubt:
                // No attempt has taken effect, so it is safe to start over in a new session.
                Session = null;
                return null;
            case StateOutcome.Unavailable or StateOutcome.Busy:
                // The failure is temporary. Retry in the same session, which recognises an earlier attempt.
                return null;
            default:
                Idle = Session;
                return answer;
        }
    }
}
