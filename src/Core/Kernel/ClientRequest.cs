namespace Ocf.Kernel;

/// <summary>
/// What a client on this node asks of a component (paper 3.3.2): a message that comes over the local socket and never
/// from another node. The component that owns it answers with <see cref="Effects.Answer"/>.
/// </summary>
public abstract record ClientRequest : Message
{
    internal const int UsuallyOpen = 64;

    public sealed override Channel Channel => Channel.Local;

    /// <summary>What the user of the client must be allowed.</summary>
    public virtual ClientAccess Needs => ClientAccess.Read;

    /// <summary>It is refused while its client has so many calls open.</summary>
    public virtual int MaxOpen => UsuallyOpen;

    /// <summary>Its answers do not compete with those to other calls while they wait for the client.</summary>
    internal virtual bool HasOwnRoom => false;

    /// <summary>What the answers name; it does not travel, for the host knows it.</summary>
    public ClientCall Call { get; init; }

    /// <summary>Its user is no administrator. It does not travel either, so no client can choose it.</summary>
    public bool IsRestricted { get; init; }

    /// <summary>It is not restricted for the monitor's user either, which needs some secrets for alerts.</summary>
    internal virtual bool TrustsMonitor => false;

    /// <summary>The user and process that the kernel names; empty for the node itself. It does not travel.</summary>
    public string Caller { get; init; } = "";

    /// <summary>For the audit trail, without secrets; null unless it is a command of an operator.</summary>
    internal virtual string? Audited => null;
}

/// <summary>What a user may do on the local socket; each includes those before it.</summary>
public enum ClientAccess
{
    /// <summary>See the cluster.</summary>
    Read,

    /// <summary>Keep something in it: entries of the replicated state, groups, elections.</summary>
    Use,

    /// <summary>Change it.</summary>
    Administer,
}

/// <summary>What a component says to a client on its node.</summary>
public abstract record ClientAnswer : Message
{
    public sealed override Channel Channel => Channel.Local;

    /// <summary>It takes from a client what another one may get next, so it waits for no disk.</summary>
    internal virtual bool IsRevocation => false;

    /// <summary>It promises nothing, and is needed most while the disk hangs, so it waits for no write.</summary>
    internal virtual bool IsObservation => false;

    /// <summary>The outcome of a command for the audit trail, without secrets.</summary>
    internal virtual string Audited => "answered";

    private protected static string Worded(Enum outcome, string why = "") =>
        outcome.ToString().ToLowerInvariant() + (why == "" ? "" : $": {why}");
}

/// <summary>One request of one client, with all the answers to it.</summary>
/// <param name="Session">The connection; no two of one incarnation of a node have the same number.</param>
/// <param name="Number">Chosen by the client.</param>
public readonly record struct ClientCall(ulong Session, ulong Number) : IComparable<ClientCall>
{
    public int CompareTo(ClientCall other) => (Session, Number).CompareTo((other.Session, other.Number));
}

/// <summary>An answer on its way to a client.</summary>
/// <param name="IsLast">No more answers to this call will follow.</param>
public sealed record Answered(ClientCall Call, ClientAnswer Answer, bool IsLast) : Event;

/// <summary>
/// The client wants no more answers to a call, or has ended: whatever a component keeps for the call can go.
/// </summary>
/// <param name="HasDied">The client did not end the call itself: the connection ended, or the call was lost.</param>
public sealed record CallEnded(ClientCall Call, bool HasDied = false) : Event;
