using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>Decides the temporary measures that a primary takes only while another copy is repaired from it.</summary>
/// <param name="copies">The copies as the members have reported them.</param>
internal sealed class RepairAccess(ServerPaths paths, LocalCopy[] copies)
{
    public const string LostAndFound = "lost+found";

    /// <summary>
    /// Whether a rewind needs superuser rights to get one of the reserved connections. Clients whose commits wait for a
    /// standby use up the ordinary connections, and <c>pg_rewind</c> needs one to bring that standby back. The margin
    /// allows for clients that come and go.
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
        var shouldHide = isPrimary && copies.Any(each => each is { Data: not CopyData.Whole, IsIncomplete: false });
        var (from, to) = shouldHide ? (original, hidden) : (hidden, original);
        if (Directory.Exists(from) && !Path.Exists(to)) Disks.Rename(from, to);
    }
}
