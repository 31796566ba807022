namespace Ocf.Scenarios;

/// <summary>
/// What a disk does wrong. A node whose disk reports an error ends its daemon at once: after it it is unknown what is
/// on the disk. What is damaged shows when the daemon starts again, by checksums and numbers, and it does not start.
/// </summary>
public enum DiskFaultKind
{
    /// <summary>Nothing: it works again (<c>ok</c>). What it has damaged stays damaged.</summary>
    None,

    /// <summary>Every sync takes long.</summary>
    Slow,

    /// <summary>No sync ends as long as this lasts; all of them do afterwards.</summary>
    Stall,

    /// <summary>
    /// It is full where no reserve helps, as a thin volume is: the next write fails, and so does the first write of
    /// every later start (ENOSPC).
    /// </summary>
    Full,

    /// <summary>The next write or sync fails, and so does the first one of every later start (EIO).</summary>
    Eio,

    /// <summary>
    /// The record that is being written when the node crashes is cut in its middle. The next start cuts it off: it was
    /// never confirmed.
    /// </summary>
    Torn,

    /// <summary>
    /// It confirms what is still in its cache. The cache reaches the medium later or never, and a power cut keeps some
    /// prefix of it; a crash of the daemon alone loses nothing. Promises are forgotten, so no cluster stays safe.
    /// </summary>
    LoseSync,

    /// <summary>
    /// Bits flip in a record that was kept, at once: the next start refuses.
    /// </summary>
    BitRot,

    /// <summary>
    /// The record that was kept last reads as zeros, at once. It looks like a torn write, so the next start cuts it off
    /// and goes on with a promise forgotten: no cluster stays safe.
    /// </summary>
    RotTail,

    /// <summary>
    /// The next record is confirmed, but lands in the place of an earlier one: the next start sees a number that does
    /// not follow, and refuses.
    /// </summary>
    Misdirect,

    /// <summary>
    /// An operator replaces it by an empty one, as our message about a damaged store advises: the daemon ends, if it
    /// runs, and starts again as a new member, which remembers nothing of what the node has promised.
    /// </summary>
    Replaced,

    /// <summary>As <see cref="Replaced"/>, and the id beside the cluster file is gone too.</summary>
    Reinstalled,

    /// <summary>No fault: an operator takes a snapshot of it, while the daemon runs.</summary>
    Snapshot,

    /// <summary>As <see cref="Replaced"/>, but the new disk has the last snapshot, if there is one.</summary>
    RolledBack,

    /// <summary>Its file system has a twentieth of its space left.</summary>
    LowSpace,

    /// <summary>Its file system has no space left. The store has its reserve, and no other file is written.</summary>
    NoSpace,

    /// <summary>Its file system has blocks, but no inode. The journal grows, and no file is created.</summary>
    NoInodes,

    /// <summary>The store works, but no access to the cluster file or its key ends as long as this lasts.</summary>
    ConfigStall,

    /// <summary>The store works, but no revision of the cluster file can be applied.</summary>
    ConfigError,
}
