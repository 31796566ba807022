using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// An administrator replaces the cluster file (paper 4.7). The answer comes when the change is committed or refused.
/// The change goes on even if the client disconnects, and repeating the request changes nothing.
/// </summary>
/// <param name="File">
/// The whole cluster file. This request may exceed the usual frame size by the size of the file.
/// </param>
/// <param name="Expected">The revision that the file was made from, or null to replace any revision.</param>
/// <param name="Timeout">The time within which the request is answered, at most an hour.</param>
/// <param name="IsForced">
/// Overrides each <see cref="Objection"/> that can be forced, but never a mismatch with the expected revision.
/// </param>
/// <param name="IsDryRun">The change is only validated.</param>
/// <param name="SkipsAgents">No agent is asked whether the parameters are valid.</param>
/// <param name="By">
/// The author shown in the revision history, such as <c>root@alice</c>. The audit trail names the real user.
/// </param>
/// <param name="Command">For the audit trail: the command line that has made the file, without secrets.</param>
[Wire(40, 0), Since(3), ReleasedAt(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ChangeConfiguration(
    [Max(ChangeConfiguration.MaxFile)] Payload File,
    ulong? Expected,
    TimeSpan Timeout,
    bool IsForced = false,
    bool IsDryRun = false,
    bool SkipsAgents = false,
    [Max(255)] string By = "",
    [Since(FeatureLevel.AuditedEdits), Max(1000)] string Command = "") : ClientRequest, IAuditedRequest
{
    /// <summary>The maximum size of the file, in bytes.</summary>
    public const int MaxFile = 4 << 20;

    public const int MaxResources = 10_000;

    public override ClientAccess Needs => ClientAccess.Administer;

    /// <inheritdoc cref="ChangeState.Author"/>
    internal StateAuthor? Author { get; init; }

    /// <summary>
    /// Whether this change is one step of a longer <see cref="Procedure"/>. Forcing then overrides fewer objections.
    /// </summary>
    internal bool IsProcedureStep { get; init; }

    internal override string? AuditText
    {
        get
        {
            if (IsDryRun) return null;
            var commandLine = Command == ""
                ? "config apply"
                : string.Concat(Command.Select(each => char.IsControl(each) ? ' ' : each));
            return commandLine + (IsForced ? " --force" : "");
        }
    }

    ClientRequest IAuditedRequest.WithAuthor(StateAuthor author) => this with { Author = author };
}

/// <summary>What became of a change of the configuration.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum ChangeOutcome
{
    /// <summary>The change may have been committed, or may yet be.</summary>
    Unknown,

    /// <summary>The change is durable on a quorum, and every node will apply it.</summary>
    Committed,

    /// <summary>The file is identical to the newest revision.</summary>
    Unchanged,

    /// <summary>The dry run succeeded: the change would be committed.</summary>
    Acceptable,

    /// <summary>The change is unsafe, or exceeds a limit.</summary>
    Refused,

    /// <summary>The request or the file has errors, or an agent rejects parameters.</summary>
    Invalid,

    /// <summary>The cluster has another revision than the expected one.</summary>
    Outdated,

    /// <summary>Nothing was done, for lack of quorum or time. A later attempt may succeed.</summary>
    Unavailable,
}

/// <summary>A reason against a change, with its remedy.</summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Objection([Max(2000)] string Why, bool CanBeForced = false);

/// <summary>The answer to a <see cref="ChangeConfiguration"/>.</summary>
/// <param name="Revision">The revision that contains the file, or else the revision that the node runs.</param>
/// <param name="Objections">All objections, including those that were overridden.</param>
/// <param name="RestartsFor">The settings for which all nodes restart; none if they apply the change live.</param>
/// <param name="Reloadable">The resources whose agents can apply the new parameters without a stop.</param>
[Wire(40, 1), Since(3)]
public sealed partial record ChangeDecided(
    ChangeOutcome Outcome,
    ulong Revision,
    [Max(ChangeDecided.MaxListed)] IReadOnlyList<Objection> Objections,
    [Max(ChangeDecided.MaxListed, 800)] IReadOnlyList<string> RestartsFor,
    [Max(ChangeDecided.MaxReloadable, 255)] IReadOnlyList<string> Reloadable) : ClientAnswer
{
    /// <summary>The maximum number of objections, and of settings. Longer lists are truncated.</summary>
    public const int MaxListed = 20;

    public const int MaxReloadable = 1000;

    // The audit trail omits the objections, because they may quote a parameter.
    internal override string AuditOutcome => FormatOutcome(Outcome, $"the revision is {Revision}");
}

/// <summary>An administrator reads the cluster file that this node runs. That needs no quorum.</summary>
/// <param name="AtLeast">
/// The answer waits until the node has applied this revision or a later one, or has failed to apply it.
/// </param>
/// <param name="Timeout">After this time, at most an hour, the node answers with what it runs.</param>
[Wire(40, 2), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record GetConfiguration(ulong AtLeast, TimeSpan Timeout) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;
}

/// <summary>
/// An answer to <see cref="GetConfiguration"/>, with one part of the cluster file. Concatenating the parts of all
/// answers to the call gives the whole file.
/// </summary>
/// <param name="Revision">Zero before the first change.</param>
/// <param name="Obstacle">Why the node does not run the revision that was asked for; else empty.</param>
/// <param name="HasFailed">True if the machine cannot run that revision; false if the node is only waiting.</param>
[Wire(40, 3), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ConfigurationTold(
    ulong Revision,
    [Max(ConfigurationTold.MaxPart)] Payload Part,
    [Max(2000)] string Obstacle,
    bool HasFailed) : ClientAnswer
{
    /// <summary>The maximum size of a part, in bytes.</summary>
    public const int MaxPart = 48 << 10;
}
