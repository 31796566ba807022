namespace Ocf.Scenarios;

/// <summary>
/// The faults of a disk. A node whose disk reports an error ends its daemon immediately, because the contents of the
/// disk are then unknown. Damaged data is detected by checksums and sequence numbers at the next start, and the daemon
/// then refuses to start.
/// </summary>
public enum DiskFaultKind
{
    /// <summary>No fault: the disk works again (<c>ok</c>). Data that was damaged stays damaged.</summary>
    None,

    /// <summary>Every sync takes long.</summary>
    Slow,

    /// <summary>No sync completes while the fault lasts; all of them complete afterwards.</summary>
    Stall,

    /// <summary>
    /// The disk is full in a way that the store's reserve cannot help, like a thin volume. The next write fails, and so
    /// does the first write of every later start (ENOSPC).
    /// </summary>
    Full,

    /// <summary>The next write or sync fails, and so does the first one of every later start (EIO).</summary>
    Eio,

    /// <summary>
    /// The record that is being written when the node crashes is only partly written. The next start truncates it,
    /// because it was never confirmed.
    /// </summary>
    Torn,

    /// <summary>
    /// The disk confirms writes that are still in its cache. The cache reaches the medium later or never, and a power
    /// cut keeps only a prefix of it; a crash of the daemon alone loses nothing. The node forgets what it has promised,
    /// so no cluster stays safe.
    /// </summary>
    LoseSync,

    /// <summary>Bits flip immediately in a stored record. The daemon refuses its next start.</summary>
    BitRot,

    /// <summary>
    /// The last stored record immediately reads as zeros. That looks like a torn write, so the next start truncates it
    /// and continues, forgetting what the node has promised. No cluster stays safe.
    /// </summary>
    RotTail,

    /// <summary>
    /// The next record is confirmed, but overwrites an earlier one. The next start finds a number out of sequence, and
    /// the daemon refuses to start.
    /// </summary>
    Misdirect,

    /// <summary>
    /// An operator replaces the disk with an empty one, as Ocf's message about a damaged store advises. The daemon
    /// ends, if it is running, and restarts as a new member that remembers nothing of what the node has promised.
    /// </summary>
    Replaced,

    /// <summary>As <see cref="Replaced"/>, and the id beside the cluster file is gone too.</summary>
    Reinstalled,

    /// <summary>No fault: an operator takes a snapshot of the disk, while the daemon runs.</summary>
    Snapshot,

    /// <summary>As <see cref="Replaced"/>, but the new disk has the last snapshot, if there is one.</summary>
    RolledBack,

    /// <summary>The file system has a twentieth of its space left.</summary>
    LowSpace,

    /// <summary>
    /// The file system has no space left. The store can still use its reserve, but no other file can be written.
    /// </summary>
    NoSpace,

    /// <summary>
    /// The file system has free blocks but no free inodes. The journal can grow, but no file can be created.
    /// </summary>
    NoInodes,

    /// <summary>The store works, but every access to the cluster file or its key hangs while the fault lasts.</summary>
    ConfigStall,

    /// <summary>The store works, but no revision of the cluster file can be applied.</summary>
    ConfigError,
}
