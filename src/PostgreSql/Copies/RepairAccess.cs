using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>What a primary grants only while another copy is repaired from it.</summary>
/// <param name="copies">As the members have reported them.</param>
internal sealed class RepairAccess(ServerPaths paths, LocalCopy[] copies)
{
    public const string LostAndFound = "lost+found";

    /// <summary>
    /// Clients whose commits wait for a standby use up the connections, and <c>pg_rewind</c> needs one to bring that
    /// standby back. Only a superuser gets a reserved one. The margin is for clients that come and go.
    /// </summary>
    public bool NeedsSuperuser(Func<string, List<string[]>> query) =>
        copies.Any(each => each.Job == CopyJob.Rewind) && ServerSessions.AreUsedUp(query, margin: 2);

    /// <summary>
    /// A base backup fails at root's folder in a data directory that is a mount point, unless that has a name which it
    /// skips. The name returns when all copies have data.
    /// </summary>
    public void KeepLostAndFound(bool isPrimary)
    {
        var (usual, hidden) = (paths.InData(LostAndFound), paths.InData(Disks.NotCopied + LostAndFound));
        var isWanted = isPrimary && copies.Any(each => each is { Data: not CopyData.Whole, IsIncomplete: false });
        var (from, to) = isWanted ? (usual, hidden) : (hidden, usual);
        if (Directory.Exists(from) && !Path.Exists(to)) Disks.Rename(from, to);
    }
}
