using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// A client's request for the recorded failures of a resource on this node. It needs administrator access, because the
/// output of agents may contain secrets.
/// </summary>
/// <param name="Follows">Every later action and failure is sent too, until the client ends the call.</param>
[Wire(6, 18), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record TraceResource([Max(WireBounds.Id)] string Resource, bool Follows) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;
}

/// <summary>An answer to <see cref="TraceResource"/>.</summary>
/// <param name="Exists">False if the configuration has no such resource.</param>
/// <param name="Entries">The trace entries, oldest first.</param>
[Wire(6, 19), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ResourceTraced(
    bool Exists, [Max(ResourceTraced.MaxEntries)] IReadOnlyList<TraceEntry> Entries) : ClientAnswer
{
    /// <summary>The most failures that a node keeps for one resource, and so the most entries in an answer.</summary>
    public const int MaxEntries = 8;
}

/// <summary>One action of an agent, or one failure that was noticed in another way.</summary>
/// <param name="At">Milliseconds since 1970, by the clock that the machine had when its node started.</param>
/// <param name="Text">What happened, in one line.</param>
/// <param name="Evidence">The last part of the agent's output, or what a client reported.</param>
[Wire]
public readonly partial record struct TraceEntry(
    long At, bool IsFailure, [Max(TraceEntry.MaxBytes)] string Text, [Max(TraceEntry.MaxBytes)] string Evidence)
{
    /// <summary>The number of characters that always fit into <see cref="MaxBytes"/>.</summary>
    public const int MaxLength = 2000;

    /// <summary>The size limit of a text in UTF-8, where one <c>char</c> needs at most three bytes.</summary>
    public const int MaxBytes = 3 * MaxLength;
}
