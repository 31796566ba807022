using Ocf.Configuration;
using Ocf.Hosting;

namespace Ocf.Changes;

/// <summary>How a node's cluster file differs from the committed revision, with the command that ends that.</summary>
internal static class FileDrift
{
    /// <returns>Empty if it does not.</returns>
    public static string WarningOf(FileCompared file, AgreedText runs)
    {
        var (path, number) = (file.Path, runs.Number);
        var restore = $"ocf config show > {path}";
        if (runs.VotesBeforeEdit != 0)
            return $"has drift: it has started with an edited {path} instead of revision {number}; to keep the edit, "
                + $"run there: ocf config apply --force {path}; to drop it, restore the file and restart that node, or "
                + $"run: ocf config rollback --force {number}";
        if (runs is { Number: > 0, Text: "" })
            return $"cannot run change {number} of the configuration, and has started with the file before it; its log "
                + "says why; fix that, and restart it";
        return file.State switch
        {
            FileState.Outdated => $"has an outdated {path}, and runs revision {number} instead; update what has "
                + $"written that file, and run there: {restore}",
            FileState.Edited => $"has drift: {path} differs from revision {number}, which it runs; to commit the "
                + $"file, run there: ocf config apply {path}; to drop it: {restore}",
            FileState.Unwritten => $"runs revision {number}, but cannot write it to {path} or to its data directory; "
                + "it keeps trying, so free some space, or see its log",
            FileState.Unreadable => $"cannot read {path}, so it would not start again; run there: {restore}",
            _ => "",
        };
    }
}
