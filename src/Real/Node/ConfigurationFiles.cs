using System.Globalization;
using Ocf.Configuration;
using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// Manages a node's cluster file and the record, in its data directory, of the last revision that it applied. As long
/// as the two match, the node passes that revision on to nodes that were away.
/// </summary>
/// <remarks>
/// A revision is stored in two steps. To "commit" it here means to write it to the data directory, which is
/// authoritative. To "export" it means to replace the cluster file with its content. The export also keeps a copy of
/// the revision next to the cluster file. Without that copy, losing the data directory would make the file look edited
/// by hand, and no peer would follow it.
/// </remarks>
internal sealed class ConfigurationFiles(string clusterFile, string dataDirectory)
{
    // Holds the last committed revision: its number, a space, and its text, which is the packed cluster file.
    private readonly string _committedPath = Path.Combine(dataDirectory, "agreed-configuration");

    // The marker of a pending export. It exists while the cluster file still has to be replaced, and holds that file's
    // old content. Content that equals the marker's is "marked as outdated".
    private readonly string _outdatedPath = Path.Combine(dataDirectory, "outdated-configuration");

    // The copy of the last exported revision, beside the cluster file.
    private readonly RevisionFile _revisionCopy = new(clusterFile);

    /// <summary>Recognises the cluster files that the cluster has run before, if one of them is put back.</summary>
    public EarlierFiles Earlier { get; } = new(dataDirectory);

    /// <summary>The last committed revision, with its unpacked cluster file; null before the first.</summary>
    public NextConfiguration? Committed
    {
        get
        {
            if (!File.Exists(_committedPath)) return null;
            var agreed = ReadCommitted();
            if (ConfigurationChange.Parse(agreed.Text) is not { } change) return null;
            return new NextConfiguration(change.File, agreed);
        }
    }

    /// <summary>Returns the full path of the file, following symbolic links.</summary>
    public static string ResolvePath(string path) => Path.GetFullPath(
        File.Exists(path) ? File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path : path);

    /// <summary>
    /// Returns the stored revision that matches the given content of the cluster file. If none matches, returns the
    /// last revision's number with an empty text.
    /// </summary>
    public AgreedText FindRevision(ReadOnlySpan<byte> content)
    {
        var stored = File.Exists(_committedPath) ? ReadCommitted() : AgreedText.None;
        if (HasContent(stored, content)) return stored;
        // The copy beside the cluster file counts too, unless it is older than the data directory's revision.
        if (TryParse(_revisionCopy.Revision) is { } copy && copy.Number >= stored.Number && HasContent(copy, content))
            return copy;
        return stored with { Text = "" };
    }

    /// <summary>
    /// Returns the committed revision if the node must run it instead of this outdated content of the cluster file.
    /// Returns null if the node should run the content itself.
    /// </summary>
    public NextConfiguration? FindReplacementFor(ReadOnlySpan<byte> content)
    {
        if (Committed is not { } committed) return null;
        // The export has not succeeded yet. The old content stays the fallback, in case the revision cannot be started.
        if (IsMarkedOutdated(content)) return committed with { Fallback = content.ToArray() };
        // Content that matches a stored revision is current, even if it is also one of the earlier files. A rollback
        // that was interrupted between its writes leaves such a file: a newer revision with an earlier one's content.
        var matchesStoredRevision = FindRevision(content).Text != "";
        if (matchesStoredRevision) return null;
        // Replace an earlier file that was put back, or one that differs only in comments and empty lines. Any other
        // content is an edit by hand, which the node runs.
        var isOutdated = Earlier.Contains(content) || EarlierFiles.AreEquivalent(content, committed.File);
        return isOutdated ? committed : null;
    }

    /// <summary>Compares the cluster file with the content that the node runs.</summary>
    public FileState Compare(byte[] running)
    {
        try
        {
            if (new FileInfo(ResolvePath(clusterFile)).Length > ConfigurationChange.MaxFile)
                return FileState.Unreadable;
            var content = File.ReadAllBytes(clusterFile);
            // Content that is marked as outdated only awaits its export, so it is not reported as a difference.
            if (EarlierFiles.AreEquivalent(content, running) || IsMarkedOutdated(content)) return FileState.Same;
            return Earlier.Contains(content) ? FileState.Outdated : FileState.Edited;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return FileState.Unreadable;
        }
    }

    /// <summary>Returns whether the given revision is the one stored in the data directory.</summary>
    public bool IsCommitted(NextConfiguration revision) =>
        // IsNew is not stored, so it is left out of the comparison.
        File.Exists(_committedPath) && TryRead(_committedPath) == revision.Agreed with { IsNew = false };

    /// <summary>
    /// Whether an operator has repaired or edited the cluster file since the export of the revision failed. That is so
    /// if the export is still pending, but the file no longer has the content that was marked as outdated.
    /// </summary>
    public bool WasChangedAfterFailedExport(NextConfiguration revision) =>
        File.Exists(_outdatedPath)
        && Compare(revision.File) is (FileState.Same or FileState.Edited)
        && !IsMarkedOutdated(File.ReadAllBytes(clusterFile));

    /// <summary>
    /// Returns whether the revision has been exported to the cluster file. A file that was edited by hand after the
    /// export still counts as exported, so that the edit is kept and reported instead of being overwritten.
    /// </summary>
    public bool IsExported(NextConfiguration revision) =>
        !File.Exists(_outdatedPath) && Compare(revision.File) is FileState.Same or FileState.Edited;

    /// <summary>
    /// Saves a copy of the last committed cluster file if the next revision, with this <paramref name="number"/> and
    /// <paramref name="content"/>, may come from another history. The cluster may then have continued without the
    /// changes in this node's file, and the copy is the only place where they survive.
    /// </summary>
    /// <returns>The path of the copy; null if none is needed.</returns>
    public string? SaveIfForked(ulong number, byte[] content)
    {
        const ulong maxSkippedRevisions = 20;
        if (!File.Exists(_committedPath) || TryRead(_committedPath) is not { } committed) return null;
        // A successor has a slightly higher number. A takeover or a recovery of the cluster skips many numbers.
        var isSuccessor = committed.Number < number && number - committed.Number <= maxSkippedRevisions;
        if (isSuccessor) return null;
        if (ConfigurationChange.Parse(committed.Text) is not { } committedChange
            || committedChange.File.SequenceEqual(content)) return null;
        return SaveReplaced(committedChange.File);
    }

    /// <summary>
    /// Forgets the committed revision, so that the cluster file counts as written by hand and the next revision
    /// replaces it.
    /// </summary>
    /// <returns>The path of a saved copy of the file.</returns>
    public string DropRevision(byte[] content)
    {
        var path = SaveReplaced(content);
        DurableFile.Delete(_committedPath);
        Earlier.Clear();
        DurableFile.Delete(_outdatedPath);
        _revisionCopy.WriteRevision("");
        return path;
    }

    /// <summary>Makes a revision the configuration of this node. Writes only to the data directory.</summary>
    /// <param name="edited">
    /// The content of the cluster file if it was edited by hand. That content counts as outdated from now on.
    /// </param>
    public void Commit(AgreedText revision, byte[]? edited = null)
    {
        if (edited is not null) DurableFile.Replace(_outdatedPath, edited);
        DurableFile.Replace(_committedPath, System.Text.Encoding.UTF8.GetBytes(FormatRevision(revision)));
    }

    /// <summary>Writes a committed revision to the cluster file.</summary>
    /// <returns>
    /// Null on success, and otherwise the reason for the failure. In a container the file is often a mount that cannot
    /// be replaced. The node then records which content is outdated.
    /// </returns>
    public string? Export(NextConfiguration revision)
    {
        var target = ResolvePath(clusterFile);
        // Read the old content before the write. If the write fails only in its final directory sync, the file already
        // shows the new content, but a crash can bring the old one back. So the old content is what must be marked.
        var previous = File.Exists(target) ? File.ReadAllBytes(target) : [];
        try
        {
            _revisionCopy.WriteRevision(FormatRevision(revision.Agreed));
            DurableFile.Replace(target, revision.File);
            DurableFile.Delete(_outdatedPath);
            return null;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            if (!IsMarkedOutdated(previous)) DurableFile.Replace(_outdatedPath, previous);
            return fault.Message;
        }
    }

    private static string FormatRevision(AgreedText revision) =>
        $"{revision.Number.ToString(CultureInfo.InvariantCulture)} {revision.Text}";

    private static bool HasContent(AgreedText revision, ReadOnlySpan<byte> content) =>
        ConfigurationChange.Parse(revision.Text) is { } change && content.SequenceEqual(change.File);

    private static AgreedText? TryRead(string path) => TryParse(File.ReadAllText(path));

    /// <summary>Parses a revision's number and text, separated by a space. Null if either is malformed.</summary>
    private static AgreedText? TryParse(string revision)
    {
        if (revision.Split(' ', 2) is not [var digits, var text]) return null;
        if (!ulong.TryParse(digits, CultureInfo.InvariantCulture, out var number)) return null;
        if (ConfigurationChange.Parse(text) is null) return null;
        return new AgreedText(number, text);
    }

    private bool IsMarkedOutdated(ReadOnlySpan<byte> content) =>
        File.Exists(_outdatedPath) && content.SequenceEqual(File.ReadAllBytes(_outdatedPath));

    private AgreedText ReadCommitted() => TryRead(_committedPath) ?? throw new StoreFault(
        $"{_committedPath}: damaged; remove it, and this node asks the others for the configuration");

    private string SaveReplaced(byte[] content)
    {
        var path = Path.Combine(dataDirectory, "replaced-cluster.yaml");
        DurableFile.Replace(path, content);
        return path;
    }
}
