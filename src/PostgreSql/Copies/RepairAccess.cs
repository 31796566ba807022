using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>Decides the temporary measures that a primary takes only while another copy is repaired from it.</summary>
/// <param name="copies">The copies as the members have reported them.</param>
internal sealed class RepairAccess(ServerPaths paths, LocalCopy[] copies)
{
    public const string LostAndFound = "lost+found";

    /// <summary>
    /// Whether <c>pg_rewind</c> needs superuser rights, so that it can use one of the reserved connections. While a
    /// standby is missing, commits wait for it, and the waiting clients use up the ordinary connections. Without a
    /// connection, <c>pg_rewind</c> cannot bring that standby back. The margin allows for clients that come and go.
    /// </summary>
    public bool NeedsSuperuser(Func<string, List<string[]>> query) =>
        copies.Any(each => each.Job == CopyJob.Rewind) && ServerSessions.AreConnectionsExhausted(query, margin: 2);

    /// <summary>
    /// Renames <c>lost+found</c> to a name that base backups skip, and renames it back once all copies have data. In a
    /// data directory that is a mount point, this root-owned folder would make a base backup fail.
    /// </summary>
    public void HideOrRestoreLostAndFound(bool isPrimary)
    {
        var original = paths.InData(LostAndFound);
        var hidden = paths.InData(Disks.NotCopiedPrefix + LostAndFound);
        // A copy with IsIncomplete only has a folder out of reach, such as a tablespace, so it gets no base backup.
        var shouldHide = isPrimary && copies.Any(each => each is { Data: not CopyData.Whole, IsIncomplete: false });
        var (from, to) = shouldHide ? (original, hidden) : (hidden, original);
        if (Directory.Exists(from) && !Path.Exists(to)) Disks.Rename(from, to);
    }
}
