namespace Ocf.Kernel;

/// <summary>
/// A request from a client on this node to a component (paper 3.3.2). It is a message that comes over the local socket
/// and never from another node. The component that owns it answers with <see cref="Effects.Answer"/>.
/// </summary>
public abstract record ClientRequest : Message
{
    /// <summary>The default of <see cref="MaxOpen"/>.</summary>
    internal const int DefaultMaxOpen = 64;

    public sealed override Channel Channel => Channel.Local;

    /// <summary>The access level that the client's user needs.</summary>
    public virtual ClientAccess Needs => ClientAccess.Read;

    /// <summary>The request is refused while its client has this many calls open.</summary>
    public virtual int MaxOpen => DefaultMaxOpen;

    /// <summary>
    /// Whether the answers to this request have their own quota in the client's queue, instead of sharing the common
    /// one.
    /// </summary>
    internal virtual bool HasOwnQuota => false;

    /// <summary>The call that answers refer to. The host fills it in, so it is not serialized.</summary>
    public ClientCall Call { get; init; }

    /// <summary>
    /// Whether the client's user is not an administrator. It is not serialized, so no client can choose it.
    /// </summary>
    public bool IsRestricted { get; init; }

    /// <summary>
    /// Whether <see cref="IsRestricted"/> is also false for the user of Ocf's monitor, which needs some secrets for
    /// alerts.
    /// </summary>
    internal virtual bool IsUnrestrictedForMonitor => false;

    /// <summary>
    /// The user and process as reported by the kernel; empty for the node itself. It is not serialized.
    /// </summary>
    public string Caller { get; init; } = "";

    /// <summary>
    /// The request as a text for the audit trail, without secrets; null unless it is an operator's command.
    /// </summary>
    internal virtual string? AuditText => null;
}

/// <summary>A user's access level on the local socket. Each level includes those before it.</summary>
public enum ClientAccess
{
    /// <summary>Read the cluster's status and state.</summary>
    Read,

    /// <summary>Keep something in the cluster: entries of the replicated state, groups, elections.</summary>
    Use,

    /// <summary>Change the cluster itself.</summary>
    Administer,
}

/// <summary>A component's answer to a client on its node.</summary>
public abstract record ClientAnswer : Message
{
    public sealed override Channel Channel => Channel.Local;

    /// <summary>
    /// Whether the answer revokes something that another client may get next. Other answers wait for the node's pending
    /// disk writes, but a revocation is sent at once.
    /// </summary>
    internal virtual bool IsRevocation => false;

    /// <summary>
    /// Whether the answer only reports an observation. It promises nothing and is needed most while the disk hangs, so
    /// it never waits for a write.
    /// </summary>
    internal virtual bool IsObservation => false;

    /// <summary>The outcome of a command for the audit trail, without secrets.</summary>
    internal virtual string AuditOutcome => "answered";

    /// <summary>Formats an outcome and its optional reason for <see cref="AuditOutcome"/>.</summary>
    private protected static string FormatOutcome(Enum outcome, string why = "") =>
        outcome.ToString().ToLowerInvariant() + (why == "" ? "" : $": {why}");
}

/// <summary>Identifies one request of one client, and so all the answers to it.</summary>
/// <param name="Session">The number of the connection, which is unique within one incarnation of a node.</param>
/// <param name="Number">The number that the client has chosen for the request.</param>
public readonly record struct ClientCall(ulong Session, ulong Number) : IComparable<ClientCall>
{
    public int CompareTo(ClientCall other) => (Session, Number).CompareTo((other.Session, other.Number));
}

/// <summary>An answer on its way to a client.</summary>
/// <param name="IsLast">No more answers to this call will follow.</param>
public sealed record Answered(ClientCall Call, ClientAnswer Answer, bool IsLast) : Event;

/// <summary>
/// Reports that a client has cancelled a call or has disconnected. A component can discard its state for that call.
/// </summary>
/// <param name="HasDied">The client did not end the call itself: the connection ended, or the call was lost.</param>
public sealed record CallEnded(ClientCall Call, bool HasDied = false) : Event;
