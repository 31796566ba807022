using System.Globalization;
using System.Text;
using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// Exposes a store as an X/Open XA resource manager (paper 4.3.6), for use by another transaction manager. Calls that
/// the state tables of XA (C193, chapter 6) do not allow are refused, and change nothing.
/// </summary>
/// <remarks>
/// Unprepared branches are tracked by this object, and end with its client. Prepared branches are tracked by the store,
/// so any other client can end them.
/// </remarks>
/// <param name="store">The store of a node, a whole cluster (<see cref="SubordinateStore"/>), or any other.</param>
public sealed class XaResourceManager(ITransactionStore store)
{
    /// <summary>The maximum number of branches that are begun but not prepared.</summary>
    private const int MaxBranches = 1024;

    /// <summary>The maximum length in bytes of a <c>gtrid</c> or a <c>bqual</c>.</summary>
    private const int MaxPart = 64;

    private const string OtherFormat = "xa";

    /// <summary>Guards the table and all connections.</summary>
    internal Lock Gate { get; } = new();

    internal Dictionary<Xid, XaWork> Unprepared { get; } = [];

    /// <summary><c>xa_open</c>.</summary>
    public XaConnection Open() => new(this);

    /// <summary>Begins a branch, in which one connection works.</summary>
    internal async Task<XaCode> BeginAsync(Xid xid, XaWork work, CancellationToken cancellation)
    {
        lock (Gate)
        {
            if (Unprepared.ContainsKey(xid)) return XaCode.DuplicateXid;
            if (Unprepared.Count == MaxBranches) return XaCode.ResourceError;
            Unprepared.Add(xid, work);
        }

        try
        {
            if (await IsPreparedAsync(xid, cancellation).ConfigureAwait(false)) return XaCode.DuplicateXid;
            var branch = await store.BeginAsync(NameOf(xid), cancellation).ConfigureAwait(false);
            lock (Gate)
            {
                work.Branch = branch;
                work.Connections = 1;
            }
            return XaCode.Ok;
        }
        finally
        {
            lock (Gate)
                if (work.Branch is null)
                    Unprepared.Remove(xid);
        }
    }

    /// <summary>Prepares, commits or rolls back a branch in which no connection works any more.</summary>
    /// <returns>Null if no such branch is under way here.</returns>
    internal async Task<XaCode?> FinishAsync(
        Xid xid, Func<ITransactionBranch, Task<XaCode>> finish, CancellationToken cancellation)
    {
        XaWork? work;
        ITransactionBranch branch;
        lock (Gate)
        {
            if (!Unprepared.TryGetValue(xid, out work)) return null;
            if (work.Branch is null || work.Connections > 0) return XaCode.ProtocolError;
            branch = work.Branch;
            work.Branch = null;
        }

        try
        {
            await using var closing = branch.ConfigureAwait(false);
            if (!work.IsRollbackOnly) return await finish(branch).ConfigureAwait(false);
            await branch.RollbackAsync(cancellation).ConfigureAwait(false);
            return XaCode.RolledBack;
        }
        catch (TransactionRolledBackException)
        {
            return XaCode.RolledBack;
        }
        catch (TransactionMixedException)
        {
            return XaCode.HeuristicHazard;
        }
        finally
        {
            lock (Gate) Unprepared.Remove(xid);
        }
    }

    internal async Task<XaCode> EndPreparedAsync(Xid xid, bool isCommit, CancellationToken cancellation)
    {
        if (!await IsPreparedAsync(xid, cancellation).ConfigureAwait(false))
            return await RefuseAsync(xid, cancellation).ConfigureAwait(false);
        var ending = isCommit
            ? store.CommitAsync(NameOf(xid), cancellation)
            : store.RollbackAsync(NameOf(xid), cancellation);
        // A store that contradicts the decision does not report whether it did so wholly or partly.
        return await ending.ConfigureAwait(false) ? XaCode.Ok : XaCode.HeuristicHazard;
    }

    /// <summary>The answer to a call that the state of the branch does not allow.</summary>
    internal async Task<XaCode> RefuseAsync(Xid xid, CancellationToken cancellation)
    {
        lock (Gate)
            if (Unprepared.ContainsKey(xid))
                return XaCode.ProtocolError;
        return await IsPreparedAsync(xid, cancellation).ConfigureAwait(false)
            ? XaCode.ProtocolError
            : XaCode.UnknownXid;
    }

    internal async Task<IReadOnlyList<Xid>> ListPreparedAsync(CancellationToken cancellation) =>
        [.. (await store.ListPreparedAsync(cancellation).ConfigureAwait(false)).Select(XidOf).OfType<Xid>()];

    /// <summary>Whether the store can keep the id, and a recovery gets the same id back.</summary>
    internal static bool IsValid(Xid xid) =>
        xid.Format >= 0 && Encoding.UTF8.GetByteCount(xid.Transaction) is > 0 and <= MaxPart
        && Encoding.UTF8.GetByteCount(xid.Qualifier) is > 0 and <= MaxPart
        && Encoding.UTF8.GetByteCount(NameOf(xid)) <= TransactionLimits.Branch && XidOf(NameOf(xid)) == xid;

    private async Task<bool> IsPreparedAsync(Xid xid, CancellationToken cancellation) =>
        (await ListPreparedAsync(cancellation).ConfigureAwait(false)).Contains(xid);

    /// <summary>
    /// Returns the branch name for an XA id. Ids of other formats get names that no cluster generates, so that a
    /// cluster's recovery does not touch them.
    /// </summary>
    private static string NameOf(Xid xid) => xid.Format == Xid.OcfFormat
        ? $"{xid.Transaction}/{xid.Qualifier}"
        : string.Create(CultureInfo.InvariantCulture, $"{OtherFormat}:{xid.Format}:{xid.Transaction}/{xid.Qualifier}");

    private static Xid? XidOf(string name)
    {
        if (name.Split('/', 2) is not [var first, var qualifier]) return null;
        return first.Split(':', 3) is [OtherFormat, var number, var transaction]
            && int.TryParse(number, CultureInfo.InvariantCulture, out var format)
            ? new Xid(format, transaction, qualifier)
            : new Xid(Xid.OcfFormat, first, qualifier);
    }
}

/// <summary>A branch of an <see cref="XaResourceManager"/> that is active, idle, or can only be rolled back.</summary>
internal sealed class XaWork
{
    /// <summary>Null while a call begins or ends the branch in the store.</summary>
    public ITransactionBranch? Branch { get; set; }

    /// <summary>How many connections work for the branch, or have suspended it.</summary>
    public int Connections { get; set; }

    public bool IsRollbackOnly { get; set; }
}
