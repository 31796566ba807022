using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// A client's request to open a session, in which its changes can be retried safely (Raft thesis 6.3). The node only
/// answers with the current revision of the state, and stores nothing. The session's first change registers it.
/// </summary>
/// <param name="IsLocal">The session is for the keys under <c>local/</c>, which have revisions of their own.</param>
[Wire(10, 28), Since(FeatureLevel.ClientSessions)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OpenClientSession(bool IsLocal) : ClientRequest;

/// <summary>The answer to <see cref="OpenClientSession"/>.</summary>
/// <param name="Revision">Absent below protocol level 3, which has no sessions.</param>
[Wire(10, 29), Since(FeatureLevel.ClientSessions)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ClientSessionOpened(ulong? Revision) : ClientAnswer;

/// <summary>
/// Identifies a change in a client session, so that the change takes effect at most once however often it is sent. A
/// session has one change under way at a time. A request has either this or an idempotency key (<c>Once</c>).
/// </summary>
/// <param name="Id">A random number that the client has chosen for the session.</param>
/// <param name="Opened">The revision at which the session was opened, from <see cref="ClientSessionOpened"/>.</param>
/// <param name="Sequence">Grows with each change, and stays the same in a retry.</param>
[Wire, Since(FeatureLevel.ClientSessions)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SessionSequence([Fixed64] ulong Id, ulong Opened, ulong Sequence);

/// <summary>The last change of a client session and its result, which a retry of that change receives.</summary>
/// <param name="Revision">The position of that change in the log.</param>
[Wire, Since(FeatureLevel.ClientSessions)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SessionResult(SessionSequence Change, ulong Revision, StateResult Result);

/// <summary>One chunk of the client sessions in a snapshot.</summary>
/// <param name="Horizon">
/// The revision of the last change made by the most recently expired session. An unknown session that was opened before
/// this revision counts as expired, and any other as new.
/// </param>
[Wire, Since(FeatureLevel.ClientSessions)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SessionPiece(
    ulong Horizon, [Max(ClientSessions.MaxPerChunk)] IReadOnlyList<SessionResult> Results);
