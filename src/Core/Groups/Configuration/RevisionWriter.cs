using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Produces the commands that add one revision of the configuration to the replicated state, using compare-and-set. A
/// long revision is written in parts, one per command. The last command commits the revision, on the condition that no
/// part has been overwritten. So if two nodes write the same number, at most one succeeds, and with its own text.
/// </summary>
/// <param name="revision">The number and the text of the revision to write.</param>
/// <param name="author">Who is recorded as the author of the final command, if anyone.</param>
/// <param name="history">The history that the revision follows.</param>
/// <param name="preparations">Commands that must have succeeded before the revision is written.</param>
internal sealed class RevisionWriter(
    AgreedText revision,
    RevisionEntries history,
    StateAuthor? author = null,
    IEnumerable<StateCommand>? preparations = null)
{
    /// <summary>
    /// The number of removals that fit into a command beside a value of maximum size. If more keys have expired, the
    /// writer of the next revision removes the rest.
    /// </summary>
    private const int MaxRemovals = 48;

    private readonly Queue<StateCommand> _preparations = new(preparations ?? []);
    private readonly Queue<StateAction> _writes = new(RevisionEntries.CreateWrites(revision));

    // The conditions of each write. At first they require that nobody else has written this revision or changed the
    // newest one. Each completed write adds the condition that its own entry is unchanged.
    private readonly List<StateCondition> _conditions = new()
    {
        history.CreateUnchangedCondition(revision.Number),
        history.CreateUnchangedCondition(history.NewestNumber),
    };

    private readonly string[] _expiredKeys = [.. history.GetKeysToEvict(revision).Take(MaxRemovals)];

    public AgreedText Revision => revision;

    public bool IsCommitted => _writes.Count == 0;

    /// <summary>Whether the next command is the one that commits the revision.</summary>
    public bool IsAtFinalWrite => _writes.Count == 1 && _preparations.Count == 0;

    /// <summary>
    /// Returns the next command to submit: a preparation, or else the next write. The last write also removes expired
    /// revisions. The command's completion event carries <paramref name="purpose"/>.
    /// </summary>
    public ComponentCommand CreateNextCommand(object purpose)
    {
        if (_preparations.TryPeek(out var preparation)) return new ComponentCommand(preparation, purpose);
        var write = _writes.Peek();
        var removals = IsAtFinalWrite ? _expiredKeys.Select(key => new StateAction(StateActionKind.Remove, key)) : [];
        var command = new StateCommand([.. _conditions], [write, .. removals], Author: IsAtFinalWrite ? author : null);
        // The last argument asks for the written entry to be returned with the result, where TryAdvance reads it.
        return new ComponentCommand(command, purpose, write.Key);
    }

    /// <summary>
    /// Moves on to the next command if the last one took effect. A write is judged by the stored entry, and not by the
    /// command's outcome alone. That outcome is unknown if this node has loaded a snapshot meanwhile, and is
    /// meaningless if the view has changed.
    /// </summary>
    /// <returns>False if the command has not been carried out.</returns>
    public bool TryAdvance(ComponentCommandDone done)
    {
        Invariant.That(!IsCommitted);
        // A preparation is judged by its result alone. If the view has changed, the writes that follow will fail.
        if (_preparations.TryDequeue(out _)) return done.Result.Outcome == StateOutcome.Done;
        var write = _writes.Peek();
        if (done.Result.Outcome is not (StateOutcome.Done or StateOutcome.Unknown)) return false;

        // Seen holds the entries that were read back after the command.
        if (done.Seen.FirstOrDefault(each => each.Key == write.Key) is not { } entry) return false;

        // An entry's Changed is the revision of the replicated state (not of the configuration) that last wrote it.
        // The write succeeded if that is this command's revision, or if the entry holds this writer's whole text.
        // Comparing values does not work for a text in parts: the final entry then holds only the number of parts,
        // which another writer could have written too.
        var isOwnWrite = entry.Changed == done.Result.Revision || entry.Value == revision.Text;
        if (!isOwnWrite) return false;
        _writes.Dequeue();
        _conditions.Add(new StateCondition(write.Key, entry.Changed));
        return true;
    }
}
