using System.Diagnostics;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Connects a keeper, the process that supervises one PostgreSQL copy, to the cluster. Background watches maintain a
/// local copy of the replicated state and the membership, and writes are sent asynchronously, so no call waits for the
/// cluster.
/// </summary>
/// <param name="wake">Called on any thread when something has changed.</param>
internal sealed class ClusterLink(Cluster cluster, string resource, Action wake)
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(200);

    /// <summary>The last write of each key, with the <see cref="Stopwatch"/> timestamp at which it was sent.</summary>
    private readonly Dictionary<string, (Task Sent, string Value, ulong? Revision, long At)> _writes = [];

    /// <summary>The database's replicated state, or null until the node has shown that its state is current.</summary>
    public DatabaseState? State { get; private set; }

    public Membership Membership { get; private set; } = Membership.Unknown;

    /// <summary>The login with which the copies connect to each other, or null until its password is known.</summary>
    public ReplicationLogin? Login { get; private set; }

    /// <summary>
    /// The position from which the standbys must keep WAL. See <see cref="ReplicationSlots.AdvanceOnPrimary"/>.
    /// </summary>
    public string KeepWalFrom { get; private set; } = "";

    /// <summary>
    /// The range of WAL that the primary has archived, as the text of an <see cref="ArchivedRange"/>.
    /// </summary>
    public string Archived { get; private set; } = "";

    /// <summary>The digest of the primary's settings. See <see cref="SettingsSurvey.Digest"/>.</summary>
    public string SettingsDigest { get; private set; } = "";

    /// <summary>
    /// The key prefix for this resource's private entries. Only administrators can read them, and unlike attributes
    /// they appear in no status, alert or report.
    /// </summary>
    private string PrivatePrefix => $"{ClusterEntry.PostgreSqlPrefix}{resource}/";

    /// <summary>
    /// Reports a copy as stopped, so that an election need not wait for it. This is best effort, because a stop must
    /// not depend on quorum.
    /// </summary>
    public static async Task ReportDownAsync(Cluster cluster, string key)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(1));
        if (await cluster.State.GetAsync(key, timeout.Token) is not { } entry
            || DatabaseKeys.Parse<CopyReport>(entry.Value) is not { } report)
            return;
        await cluster.State.TrySetAsync(key, report.AfterStop().ToText(), entry.Revision, timeout.Token);
    }

    /// <summary>Starts the background watches, which run until the process ends.</summary>
    public void StartWatching()
    {
        _ = RepeatAsync(WatchStateAsync);
        _ = RepeatAsync(WatchPrivateEntriesAsync);
        _ = RepeatAsync(async () =>
        {
            await foreach (var membership in cluster.WatchMembershipAsync())
            {
                Membership = membership;
                wake();
            }
        });
    }

    /// <summary>
    /// Sends a write and returns true, unless a write of that key is in progress or the same write was just sent.
    /// </summary>
    /// <param name="revision">The revision that the entry must have, or null for any.</param>
    public bool TryWrite(string key, string value, ulong? revision = null)
    {
        if (_writes.TryGetValue(key, out var previousWrite))
        {
            if (!previousWrite.Sent.IsCompleted) return false;
            var isSameWrite = previousWrite.Value == value && previousWrite.Revision == revision;
            if (isSameWrite && Stopwatch.GetElapsedTime(previousWrite.At) < RetryDelay) return false;
        }

        Task sent = revision is { } expected
            ? cluster.State.TrySetAsync(key, value, expected)
            : cluster.State.SetAsync(key, value);
        _writes[key] = (sent, value, revision, Stopwatch.GetTimestamp());
        sent.ConfigureAwait(false).GetAwaiter().OnCompleted(wake);

        // Nobody awaits a write, so log now if the key's previous write was refused. If there was no previous write,
        // its tuple has default values, so the task is null.
        if (previousWrite.Sent?.Exception?.InnerException is RequestRefusedException refused)
            ServerLog.Write($"the cluster refuses the agent's writes: {refused.Message}");
        return true;
    }

    public void PublishArchivedRange(string range)
    {
        if (range != Archived) TryWrite(PrivatePrefix + ClusterEntry.Archived, range);
    }

    public void PublishSettingsDigest(string digest)
    {
        if (digest != SettingsDigest) TryWrite(PrivatePrefix + "settings", digest);
    }

    public void PublishKeepWalFrom(string position)
    {
        if (position != KeepWalFrom) TryWrite(PrivatePrefix + ClusterEntry.KeptFrom, position);
    }

    /// <summary>Runs the watch forever, and restarts it after a pause whenever it ends or fails.</summary>
    private static async Task RepeatAsync(Func<Task> watch)
    {
        while (true)
        {
            await watch().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Task.Delay(RetryDelay);
        }
    }

    /// <summary>
    /// Watches the database's state. The client library's own watch would reconnect and go on, but a restarted node may
    /// serve an older state than before. So this watch ends with its connection, and <see cref="RepeatAsync"/> starts
    /// it again, from a state that includes all committed changes.
    /// </summary>
    private async Task WatchStateAsync()
    {
        try
        {
            var noCancellation = CancellationToken.None;
            using var connection = await cluster.WaitForNodeAsync(noCancellation);
            var committedRevision = await cluster.State.GetRevisionAsync(noCancellation);
            // The answer to any request for attributes carries the cluster's generation.
            var (attributeAnswers, _) =
                await cluster.CallAsync<AttributesListed>(new GetAttributes(Name: ""), noCancellation);
            var state = DatabaseState.CreateEmpty(attributeAnswers[0].Generation);
            await connection.SendAsync(new ReadState(
                DatabaseKeys.GetKeyPrefix(resource), IsPrefix: true, IsNewest: false, IsWatch: true, After: 0),
                noCancellation);
            // Stop, and so start over, if the node answers with a state older than that committed revision.
            while (await connection.ReadAsync(noCancellation) is { Answer: StateTold response }
                && response.Revision >= committedRevision)
            {
                // Start over if the whole state is replaced, because it may belong to another generation.
                if (response.IsWhole && State is not null) return;
                foreach (var entry in response.Entries) state = state.With(entry.Key, entry.Value, entry.Changed);
                // Applying a null value removes the key.
                foreach (var removed in response.Gone) state = state.With(removed.Key, null, revision: 0);
                // IsMore: the update continues in the next response, so publish nothing yet.
                if (response.IsMore) continue;
                State = state;
                wake();
            }
        }
        finally
        {
            State = null;
        }
    }

    /// <summary>Watches the private entries, and creates the replication password if it is missing.</summary>
    private async Task WatchPrivateEntriesAsync()
    {
        var passwordKey = PrivatePrefix + "password";
        await foreach (var update in cluster.State.WatchAsync(PrivatePrefix))
        {
            var password = update.Entries.FirstOrDefault(each => each.Key == passwordKey)?.Value;
            if (password is not null)
            {
                Login = new ReplicationLogin(password);
            }
            else if (update.IsWhole || update.Removed.Contains(passwordKey))
            {
                // The password is missing from a complete listing (IsWhole), or was removed. Revision 0 writes a new
                // one only if none exists, so if several keepers try, one wins.
                await cluster.State.TrySetAsync(passwordKey, ReplicationLogin.NewPassword(), revision: 0);
            }

            KeepWalFrom = ValueOf(ClusterEntry.KeptFrom) ?? KeepWalFrom;
            Archived = ValueOf(ClusterEntry.Archived) ?? Archived;
            SettingsDigest = ValueOf("settings") ?? SettingsDigest;
            wake();

            string? ValueOf(string name) =>
                update.Entries.FirstOrDefault(each => each.Key == PrivatePrefix + name)?.Value;
        }
    }
}
