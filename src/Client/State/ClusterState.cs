using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// Gives access to the replicated state (paper 4.7), a key-value store that every node has a copy of and that survives
/// the loss of any node. A change that is reported as done is on the disks of a majority. A method that gets no
/// response retries until its timeout expires, and the cluster applies the change at most once. Entries whose keys
/// begin with <c>local/</c> exist on this node only.
/// </summary>
public sealed class ClusterState : IClusterState
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    private readonly HoldConnectionPool _holdConnections;
    private readonly Dictionary<SessionScope, ChangeSender> _senders;

    internal ClusterState(INodeLink link, HoldConnectionPool holdConnections)
    {
        Link = link;
        _holdConnections = holdConnections;
        Patience = link.Options.RequestTimeout;
        _senders = Enum.GetValues<SessionScope>().ToDictionary(each => each, each => new ChangeSender(link, each));
    }

    /// <summary>The link to the node, for services that are built on the replicated state.</summary>
    internal INodeLink Link { get; }

    /// <summary>The timeout of a change. The default is <see cref="ClusterOptions.RequestTimeout"/>.</summary>
    public TimeSpan Patience { get; init; }

    /// <summary>
    /// Returns the entry with the given key, or null if there is none. The result reflects all writes that were made
    /// before the call.
    /// </summary>
    /// <param name="key">The whole key.</param>
    /// <param name="cancellation">Ends the wait. Without quorum the call waits until there is one.</param>
    public async Task<Entry?> GetAsync(string key, CancellationToken cancellation = default)
    {
        var snapshot = await ReadAsync(key, isPrefix: false, isNewest: true, cancellation).ConfigureAwait(false);
        return snapshot.Entries.FirstOrDefault();
    }

    /// <summary>Returns all entries whose keys begin with a prefix, sorted by key.</summary>
    /// <param name="prefix">Empty for all entries.</param>
    /// <param name="cancellation">Ends the wait. Without quorum the call waits until there is one.</param>
    public async Task<IReadOnlyList<Entry>> ListAsync(string prefix = "", CancellationToken cancellation = default) =>
        (await ReadAsync(prefix, isPrefix: true, isNewest: true, cancellation).ConfigureAwait(false)).Entries;

    /// <summary>
    /// Returns the entries with a key prefix from this node's own copy. The result may be stale, but is returned
    /// immediately, even without quorum.
    /// </summary>
    public async Task<IReadOnlyList<Entry>> ListKnownAsync(
        string prefix = "", CancellationToken cancellation = default) =>
        (await ReadAsync(prefix, isPrefix: true, isNewest: false, cancellation).ConfigureAwait(false)).Entries;

    /// <summary>Sets an entry unconditionally.</summary>
    /// <returns>The new revision of the entry.</returns>
    /// <exception cref="RequestRefusedException">Nothing was changed. The message says why.</exception>
    /// <exception cref="OutcomeUnknownException">It may have been changed, or may yet be.</exception>
    /// <exception cref="NodeUnavailableException">No node answers here, or has quorum. Nothing was changed.</exception>
    public async Task<ulong> SetAsync(string key, string value, CancellationToken cancellation = default)
    {
        var result = await ChangeAsync(conditions: [], [new StateWrite(key, value)], cancellation)
            .ConfigureAwait(false);
        return result.Revision;
    }

    /// <summary>Sets an entry to a binary value of up to 24 KiB (<see cref="Entry.Bytes"/>).</summary>
    public async Task<ulong> SetAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellation = default)
    {
        var write = new StateWrite(key, null, new Payload(value));
        var result = await ChangeAsync(conditions: [], [write], cancellation).ConfigureAwait(false);
        return result.Revision;
    }

    /// <summary>Sets an entry to an integer (<see cref="Entry.Integer"/>).</summary>
    public async Task<ulong> SetAsync(string key, long value, CancellationToken cancellation = default)
    {
        var write = new StateWrite(key, null, Integer: value);
        var result = await ChangeAsync(conditions: [], [write], cancellation).ConfigureAwait(false);
        return result.Revision;
    }

    /// <summary>Sets an entry that the cluster removes after a time, unless it is written again before.</summary>
    /// <param name="key">The whole key, outside <c>cluster/</c> and <c>local/</c>.</param>
    /// <param name="value">The new value.</param>
    /// <param name="timeToLive">From 1 ms to 365 days. The entry may expire late, but never early.</param>
    /// <param name="cancellation">Ends the wait, not the change.</param>
    /// <returns>The new revision of the entry.</returns>
    [OverloadResolutionPriority(-1),
        SuppressMessage("ApiDesign", "RS0026", Justification = ApiCompatibility.OverloadJustification)]
    public async Task<ulong> SetAsync(
        string key, string value, TimeSpan timeToLive, CancellationToken cancellation = default)
    {
        var write = new StateWrite(key, value);
        var result = await ChangeAsync(conditions: [], [write], cancellation, timeToLive).ConfigureAwait(false);
        return result.Revision;
    }

    /// <summary>
    /// Creates an entry that is removed when this client ends, like an ephemeral node in ZooKeeper. The entry is also
    /// removed as soon as the other nodes lose this node, without waiting for fencing. It therefore gives no mutual
    /// exclusion: use a lock or an election for that.
    /// </summary>
    /// <param name="key">The whole key.</param>
    /// <param name="value">The value of the entry, which nobody can change.</param>
    /// <param name="cancellation">Ends the wait. Without quorum the call waits until there is one.</param>
    /// <exception cref="RequestRefusedException">The entry exists, or the state is full.</exception>
    public Task<Hold> HoldAsync(string key, string value, CancellationToken cancellation = default) =>
        Hold.AcquireAsync(_holdConnections, new HoldEntry(key, value, IsExclusive: false), cancellation);

    /// <summary>Atomically adds to an integer entry. A missing entry counts as zero.</summary>
    /// <returns>The sum.</returns>
    /// <exception cref="RequestRefusedException">The entry is no integer, or the sum does not fit.</exception>
    public async Task<long> AddAsync(string key, long amount = 1, CancellationToken cancellation = default)
    {
        var addition = new StateWrite(key, null, Bytes: null, amount, IsAdded: true);
        var result = await ChangeAsync(conditions: [], [addition], cancellation).ConfigureAwait(false);
        return result.Sum;
    }

    /// <summary>Sets an entry only if it still has the given revision (compare-and-set).</summary>
    /// <param name="key">The whole key.</param>
    /// <param name="value">The new value.</param>
    /// <param name="revision">What <see cref="Entry.Revision"/> must be; zero if there must be no such entry.</param>
    /// <param name="cancellation">Ends the wait, not the change.</param>
    /// <returns>False if the entry has another revision, in which case nothing was changed.</returns>
    public async Task<bool> TrySetAsync(
        string key, string value, ulong revision, CancellationToken cancellation = default)
    {
        var result = await ChangeAsync([new StateCondition(key, revision)], [new StateWrite(key, value)], cancellation)
            .ConfigureAwait(false);
        return result.Outcome == StateOutcome.Done;
    }

    /// <summary>Changes several entries in one revision, or none of them.</summary>
    /// <param name="expected">
    /// The required <see cref="Entry.Revision"/> of up to 64 keys; zero if the entry must not exist.
    /// </param>
    /// <param name="writes">The new value for each key; null removes the entry. From 1 to 64 writes.</param>
    /// <param name="cancellation">Ends the wait, not the change.</param>
    /// <returns>The revision of the change; null if an entry is not as expected, and nothing was done.</returns>
    /// <exception cref="RequestRefusedException">Nothing was changed. The message says why.</exception>
    /// <exception cref="OutcomeUnknownException">All may have been changed, or may yet be.</exception>
    /// <exception cref="NodeUnavailableException">No node answers here, or has quorum. Nothing was changed.</exception>
    public Task<ulong?> TryChangeAsync(
        IReadOnlyDictionary<string, ulong> expected, IReadOnlyDictionary<string, string?> writes,
        CancellationToken cancellation = default) =>
        TryChangeAsync(expected, [.. writes.Select(each => new StateWrite(each.Key, each.Value))], cancellation);

    /// <summary>
    /// Changes several entries in one revision, or none of them. This overload accepts values of any type, and
    /// additions.
    /// </summary>
    public Task<ulong?> TryChangeAsync(
        IReadOnlyDictionary<string, ulong> expected, IReadOnlyList<StateWrite> writes,
        CancellationToken cancellation = default) => TryWriteAsync(expected, writes, timeToLive: null, cancellation);

    /// <summary>
    /// Changes several entries in one revision, or none of them, and gives each written entry a time to live.
    /// </summary>
    [OverloadResolutionPriority(-1),
        SuppressMessage("ApiDesign", "RS0026", Justification = ApiCompatibility.OverloadJustification)]
    public Task<ulong?> TryChangeAsync(
        IReadOnlyDictionary<string, ulong> expected, IReadOnlyList<StateWrite> writes, TimeSpan timeToLive,
        CancellationToken cancellation = default) => TryWriteAsync(expected, writes, timeToLive, cancellation);

    async Task<IHold> IClusterState.HoldAsync(string key, string value, CancellationToken cancellation) =>
        await HoldAsync(key, value, cancellation).ConfigureAwait(false);

    internal async Task<ulong?> TryWriteAsync(
        IReadOnlyDictionary<string, ulong> expected, IReadOnlyList<StateWrite> writes, TimeSpan? timeToLive,
        CancellationToken cancellation)
    {
        if (writes.Count is 0 or > StateLimits.Parts || expected.Count > StateLimits.Parts)
            throw new RequestRefusedException(
                $"a change writes 1 to {StateLimits.Parts} entries and expects at most as many; this one writes "
                + $"{writes.Count} and expects {expected.Count}");
        var result = await ChangeAsync(
            [.. expected.Select(each => new StateCondition(each.Key, each.Value))], writes, cancellation, timeToLive)
            .ConfigureAwait(false);
        return result.Outcome == StateOutcome.Done ? result.Revision : null;
    }

    /// <summary>Removes an entry, if it exists. If a client holds it, it passes to the next waiting client.</summary>
    /// <param name="key">The whole key.</param>
    /// <param name="cancellation">Ends the wait, not the change.</param>
    public Task RemoveAsync(string key, CancellationToken cancellation = default) =>
        ChangeAsync(conditions: [], [new StateWrite(key, null)], cancellation);

    /// <summary>
    /// Yields all entries whose keys begin with a prefix, and then their changes, until the caller stops. If the node
    /// no longer has some of the changes, all entries are sent again instead (<see cref="StateUpdate.IsWhole"/>).
    /// </summary>
    public IAsyncEnumerable<StateUpdate> WatchAsync(string prefix = "", CancellationToken cancellation = default) =>
        WatchAsync(prefix, after: 0, resynchronise: true, cancellation);

    /// <summary>Yields every change after a revision, without gaps, even across a restart of the node.</summary>
    /// <param name="prefix">What the keys begin with.</param>
    /// <param name="after">The revision that the client knows; zero to begin with all entries.</param>
    /// <param name="resynchronise">If the changes were compacted, yield all entries again instead of throwing.</param>
    /// <param name="cancellation">Ends the wait for the next change.</param>
    /// <exception cref="RevisionCompactedException">The node does not have the next changes any more.</exception>
    public async IAsyncEnumerable<StateUpdate> WatchAsync(
        string prefix, ulong after, bool resynchronise = false,
        [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        TextLimit.Check(prefix, StateLimits.Key, "a key");
        var lastRevision = after;
        // Whether the caller already has a state to which changes apply: from 'after', or from an earlier update.
        var hasBaseline = after > 0;
        while (true)
        {
            using var connection = await Link.WaitForNodeAsync(cancellation).ConfigureAwait(false);
            await connection.SendAsync(
                new ReadState(prefix, IsPrefix: true, IsNewest: false, IsWatch: true, lastRevision), cancellation)
                .ConfigureAwait(false);
            var parts = new List<StateTold>();
            while (await connection.ReadAsync(cancellation).ConfigureAwait(false) is { Answer: StateTold response })
            {
                // If the baseline is the empty state at revision zero, a reconnect asks for "after zero", which the
                // node treats as a request for all entries. Ignore its answer if the state is still at that revision.
                var repeatsEmptyBaseline = hasBaseline && lastRevision == 0 && response.Revision == 0;
                if (repeatsEmptyBaseline) continue;
                // IsWhole marks a full snapshot. After the baseline, it means that the node lacks some of the changes.
                if (response.IsWhole && hasBaseline && !resynchronise)
                    throw new RevisionCompactedException(lastRevision);
                parts.Add(response);
                // A large update arrives in several parts.
                if (response.IsMore) continue;
                var update = MergeParts(parts);
                parts.Clear();
                lastRevision = update.IsWhole ? response.Revision : Math.Max(lastRevision, response.Revision);
                hasBaseline = true;
                var hasChanges = update.Entries.Count + update.Removed.Count > 0;
                if (update.IsWhole || hasChanges) yield return update;
            }

            await ClientEnvironment.DelayAsync(RetryDelay, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Returns the revision of the whole state, including all writes that were made before the call.</summary>
    internal async Task<ulong> GetRevisionAsync(CancellationToken cancellation) =>
        (await ReadAsync(key: "", isPrefix: false, isNewest: true, cancellation).ConfigureAwait(false)).Revision;

    /// <summary>
    /// Reads one key or prefix, and retries if the node restarts. With <paramref name="isNewest"/> the result includes
    /// all earlier writes. Otherwise it comes from this node's copy, which may be stale.
    /// </summary>
    private async Task<StateUpdate> ReadAsync(
        string key, bool isPrefix, bool isNewest, CancellationToken cancellation)
    {
        TextLimit.Check(key, StateLimits.Key, "a key");
        var node = Link.Node;
        while (true)
        {
            using var connection =
                await node.RetryAsync(node.OpenAsync, node.QueryLimit, cancellation).ConfigureAwait(false);
            await connection.SendAsync(new ReadState(key, isPrefix, isNewest, IsWatch: false, After: 0), cancellation)
                .ConfigureAwait(false);
            var parts = new List<StateTold>();
            while (await connection.ReadAsync(cancellation).ConfigureAwait(false) is { Answer: StateTold response })
            {
                parts.Add(response);
                if (!response.IsMore) return MergeParts(parts);
            }

            if (connection.IsFrozen) throw new NodeUnavailableException(connection.WhyUnanswered);
            await ClientEnvironment.DelayAsync(RetryDelay, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Validates the writes, and sends them as one change, which applies only if all conditions hold. The result's
    /// outcome is <c>Conflict</c> if one does not.
    /// </summary>
    private Task<StateResult> ChangeAsync(
        IReadOnlyList<StateCondition> conditions, IReadOnlyList<StateWrite> writes, CancellationToken cancellation,
        TimeSpan? timeToLive = null)
    {
        foreach (var (key, _) in conditions) TextLimit.Check(key, StateLimits.Key, "a key");
        foreach (var (key, value, binary, _, _) in writes)
        {
            TextLimit.Check(key, StateLimits.Key, "a key");
            TextLimit.Check(value, StateLimits.Value, "a value");
            var length = binary?.Bytes.Length;
            if (length > StateLimits.Bytes)
                throw new RequestRefusedException($"a value has {length} bytes, and may have {StateLimits.Bytes}");
        }

        // Build the command that the node would build, only to validate it. It has no actions if the writes are
        // invalid.
        var command = new ChangeState(conditions, writes, Once: "", Patience: default).ToCommand();
        if (command.Actions.Count == 0)
            throw new RequestRefusedException("a write has at most one value, and an addition a key of its own");
        // Check the size here: the node closes the connection on an oversized frame, which would look like an unknown
        // outcome.
        var bytes = command.CountBytes();
        if (bytes > StateLimits.Command)
            throw new RequestRefusedException($"the change has {bytes} bytes, and may have {StateLimits.Command}");
        if (timeToLive is { } ttl)
            return ChangeAsync(
                (session, timeout) => new ChangeStateFor(conditions, writes, ttl, Once: "", timeout, session),
                cancellation);
        // The first key is representative, because the node refuses a change that mixes local and replicated keys.
        var isLocal = writes[0].Key.StartsWith(StateLimits.LocalPrefix, StringComparison.Ordinal);
        return ChangeAsync(
            (session, timeout) => new ChangeState(conditions, writes, Once: "", timeout, session), cancellation,
            isLocal ? SessionScope.Node : SessionScope.Cluster);
    }

    /// <summary>Sends a change. Returns if it was applied or a condition failed, and throws otherwise.</summary>
    internal async Task<StateResult> ChangeAsync(
        ChangeRequestFactory request, CancellationToken cancellation, SessionScope scope = SessionScope.Cluster)
    {
        var result = await _senders[scope].SendAsync(request, Patience, cancellation).ConfigureAwait(false);
        return result.Outcome is StateOutcome.Done or StateOutcome.Conflict
            ? result
            : throw CreateException(result.Outcome);
    }

    private Exception CreateException(StateOutcome outcome) => outcome switch
    {
        StateOutcome.Held => new RequestRefusedException("a client holds that entry; it ends with the client"),
        StateOutcome.Full => new RequestRefusedException(
            "the replicated state is full: it has at most 16 MiB; queues stop at half of that, and at "
            + "10,000 messages each; local/ has 40,000 bytes"),
        StateOutcome.NoSum =>
            new RequestRefusedException("the entry is no integer, or the sum needs more than 64 bits"),
        StateOutcome.Invalid => new RequestRefusedException(
            "a change needs a key of 1 to 255 bytes, and has at most 40,000 bytes in all; "
            + "the keys of events/, votes/, barriers/, queues/ and queued/ can only be read; "
            + "those of local/ cannot be changed together with others"),
        StateOutcome.Unavailable =>
            new NodeUnavailableException(
                Link.WithSocketPath("no node with quorum answered in time; nothing was changed")),
        _ => new OutcomeUnknownException(Link.WithSocketPath("the cluster has not said whether it made the change")),
    };

    /// <summary>Merges the parts of one answer from the node into a single update.</summary>
    private static StateUpdate MergeParts(List<StateTold> parts)
    {
        var entries =
            from part in parts
            from entry in part.Entries
            let text = entry.Type == StateType.Bytes ? Convert.ToBase64String(entry.Bytes.Bytes.Span) : entry.Value
            select new Entry(entry.Key, text, entry.Changed, entry.Created, entry.Node, entry.Type);
        var removedKeys = parts.SelectMany(part => part.Gone).Select(gone => gone.Key);
        return new StateUpdate(parts[^1].Revision, parts[0].IsWhole, [.. entries], [.. removedKeys]);
    }
}
