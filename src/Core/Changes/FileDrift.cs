using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Reports how a node's cluster file differs from the committed revision, and which command fixes that.
/// </summary>
internal static class FileDrift
{
    // Each kind of finding has a code, a text and a remedy. A text continues a sentence that begins with the node's
    // name. FindingKind.Of takes the values of the placeholders in the order in which they first appear.
    private static readonly FindingKind StartedWithEditedFileFinding = new(
        "started-with-edited-file",
        "has drift: it has started with an edited {file} instead of revision {revision}; {remedy}",
        "to keep the edit, run there: ocf config apply --force {file}; to drop it, restore the file and restart that "
        + "node, or run: ocf config rollback --force {revision}");

    private static readonly FindingKind StartedWithEarlierFileFinding = new(
        "started-with-earlier-file",
        "cannot run change {revision} of the configuration, and has started with the file before it; {remedy}",
        "its log says why; fix that, and restart it");

    private static readonly FindingKind OutdatedFileFinding = new(
        "file-outdated", "has an outdated {file}, and runs revision {revision} instead; {remedy}",
        "update what has written that file, and run there: ocf config show > {file}");

    private static readonly FindingKind EditedFileFinding = new(
        "file-edited", "has drift: {file} differs from revision {revision}, which it runs; {remedy}",
        "to commit the file, run there: ocf config apply {file}; to drop it: ocf config show > {file}");

    private static readonly FindingKind UnwrittenFileFinding = new(
        "file-unwritten",
        "runs revision {revision}, but cannot write it to {file} or to its data directory; it keeps trying, so "
        + "{remedy}",
        "free some space, make the file writable, or see its log");

    private static readonly FindingKind UnreadableFileFinding = new(
        "file-unreadable", "cannot read {file}, so its next start would fail; {remedy}",
        "run there: ocf config show > {file}");

    /// <returns>Null if the file does not differ.</returns>
    public static Finding? CreateFinding(FileCompared file, AgreedText runningRevision)
    {
        var path = file.Path;
        var number = $"{runningRevision.Number}";
        // VotesBeforeEdit is set only if the node started with a file that was edited by hand.
        var startedWithEditedFile = runningRevision.VotesBeforeEdit != 0;
        if (startedWithEditedFile) return StartedWithEditedFileFinding.Of(path, number);
        // A revision without text means that the node runs another file than that revision's.
        if (runningRevision is { Number: > 0, Text: "" }) return StartedWithEarlierFileFinding.Of(number);
        return file.State switch
        {
            FileState.Outdated => OutdatedFileFinding.Of(path, number),
            FileState.Edited => EditedFileFinding.Of(path, number),
            FileState.Unwritten => UnwrittenFileFinding.Of(number, path),
            FileState.Unreadable => UnreadableFileFinding.Of(path),
            _ => null,
        };
    }
}
