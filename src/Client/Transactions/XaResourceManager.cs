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

    /// <summary>
    /// The maximum length in bytes of a global transaction id (<c>gtrid</c>) or a branch qualifier (<c>bqual</c>).
    /// </summary>
    private const int MaxIdPartBytes = 64;

    /// <summary>The prefix of the branch name of an XA id whose format is not Ocf's.</summary>
    private const string ForeignFormatPrefix = "xa";

    /// <summary>Guards <see cref="Unprepared"/> and the state of all connections.</summary>
    internal Lock Gate { get; } = new();

    internal Dictionary<Xid, XaBranchState> Unprepared { get; } = [];

    /// <summary>Opens a connection, like <c>xa_open</c>.</summary>
    public XaConnection Open() => new(this);

    /// <summary>
    /// Begins a branch in the store, with the caller as its only connection. The id is reserved first, so that a
    /// concurrent call with the same id is refused, and is released again if the branch could not be begun.
    /// </summary>
    internal async Task<XaCode> BeginAsync(Xid xid, XaBranchState state, CancellationToken cancellation)
    {
        lock (Gate)
        {
            if (Unprepared.ContainsKey(xid)) return XaCode.DuplicateXid;
            if (Unprepared.Count == MaxBranches) return XaCode.ResourceError;
            Unprepared.Add(xid, state);
        }

        try
        {
            if (await IsPreparedAsync(xid, cancellation).ConfigureAwait(false)) return XaCode.DuplicateXid;
            var branch = await store.BeginAsync(ToBranchName(xid), cancellation).ConfigureAwait(false);
            lock (Gate)
            {
                state.Branch = branch;
                state.ConnectionCount = 1;
            }
            return XaCode.Ok;
        }
        finally
        {
            lock (Gate)
                if (state.Branch is null)
                    Unprepared.Remove(xid);
        }
    }

    /// <summary>Prepares, commits or rolls back a branch in which no connection works any more.</summary>
    /// <returns>Null if no such branch is under way here.</returns>
    internal async Task<XaCode?> FinishAsync(
        Xid xid, Func<ITransactionBranch, Task<XaCode>> finish, CancellationToken cancellation)
    {
        XaBranchState? state;
        ITransactionBranch branch;
        lock (Gate)
        {
            if (!Unprepared.TryGetValue(xid, out state)) return null;
            if (state.Branch is null || state.ConnectionCount > 0) return XaCode.ProtocolError;
            branch = state.Branch;
            state.Branch = null;
        }

        try
        {
            // Dispose of the branch when this block ends.
            await using var closing = branch.ConfigureAwait(false);
            if (!state.IsRollbackOnly) return await finish(branch).ConfigureAwait(false);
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

    /// <summary>Commits or rolls back a branch that the store holds as prepared.</summary>
    internal async Task<XaCode> EndPreparedAsync(Xid xid, bool isCommit, CancellationToken cancellation)
    {
        if (!await IsPreparedAsync(xid, cancellation).ConfigureAwait(false))
            return await GetRefusalCodeAsync(xid, cancellation).ConfigureAwait(false);
        var ending = isCommit
            ? store.CommitAsync(ToBranchName(xid), cancellation)
            : store.RollbackAsync(ToBranchName(xid), cancellation);
        var isEndedAsDecided = await ending.ConfigureAwait(false);
        // A store that contradicts the decision does not report whether it did so wholly or partly.
        return isEndedAsDecided ? XaCode.Ok : XaCode.HeuristicHazard;
    }

    /// <summary>
    /// Returns the error code for a call that is not allowed: a protocol error if the branch exists, and otherwise
    /// <see cref="XaCode.UnknownXid"/>.
    /// </summary>
    internal async Task<XaCode> GetRefusalCodeAsync(Xid xid, CancellationToken cancellation)
    {
        lock (Gate)
            if (Unprepared.ContainsKey(xid))
                return XaCode.ProtocolError;
        return await IsPreparedAsync(xid, cancellation).ConfigureAwait(false)
            ? XaCode.ProtocolError
            : XaCode.UnknownXid;
    }

    internal async Task<IReadOnlyList<Xid>> ListPreparedAsync(CancellationToken cancellation)
    {
        var branchNames = await store.ListPreparedAsync(cancellation).ConfigureAwait(false);
        return [.. branchNames.Select(ParseBranchName).OfType<Xid>()];
    }

    /// <summary>Whether the store can keep the id, and a recovery gets the same id back.</summary>
    internal static bool IsValid(Xid xid)
    {
        if (xid.Format < 0 || !HasValidLength(xid.Transaction) || !HasValidLength(xid.Qualifier)) return false;
        var branchName = ToBranchName(xid);
        return Encoding.UTF8.GetByteCount(branchName) <= TransactionLimits.Branch && ParseBranchName(branchName) == xid;
    }

    private static bool HasValidLength(string part) => Encoding.UTF8.GetByteCount(part) is > 0 and <= MaxIdPartBytes;

    private async Task<bool> IsPreparedAsync(Xid xid, CancellationToken cancellation) =>
        (await ListPreparedAsync(cancellation).ConfigureAwait(false)).Contains(xid);

    /// <summary>
    /// Returns the branch name for an XA id. Ids of other formats get names that no cluster generates, so that a
    /// cluster's recovery does not touch them.
    /// </summary>
    private static string ToBranchName(Xid xid) => xid.Format == Xid.OcfFormat
        ? $"{xid.Transaction}/{xid.Qualifier}"
        : string.Create(
            CultureInfo.InvariantCulture, $"{ForeignFormatPrefix}:{xid.Format}:{xid.Transaction}/{xid.Qualifier}");

    /// <summary>The inverse of <see cref="ToBranchName"/>. Returns null if the name has no slash.</summary>
    private static Xid? ParseBranchName(string name)
    {
        if (name.Split('/', 2) is not [var first, var qualifier]) return null;
        if (first.Split(':', 3) is [ForeignFormatPrefix, var number, var transaction]
            && int.TryParse(number, CultureInfo.InvariantCulture, out var format))
            return new Xid(format, transaction, qualifier);
        return new Xid(Xid.OcfFormat, first, qualifier);
    }
}

/// <summary>A branch of an <see cref="XaResourceManager"/> that is active, idle, or can only be rolled back.</summary>
internal sealed class XaBranchState
{
    /// <summary>Null while a call begins or ends the branch in the store.</summary>
    public ITransactionBranch? Branch { get; set; }

    /// <summary>How many connections work for the branch, or have suspended it.</summary>
    public int ConnectionCount { get; set; }

    public bool IsRollbackOnly { get; set; }
}
