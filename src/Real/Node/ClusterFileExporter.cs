using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// Writes committed revisions to the cluster file, one at a time. The node runs a revision whether or not the write
/// succeeds, so a directory that fails or hangs is only reported.
/// </summary>
internal sealed class ClusterFileExporter(string path, ConfigurationFiles files, NodeLog log)
{
    /// <summary>The longest wait for the directory of the cluster file and its keys.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private Task<bool> _lastExport = Task.FromResult(true);

    /// <summary>Whether the last export is still running, or has failed and should be retried.</summary>
    public bool IsPending => !_lastExport.IsCompletedSuccessfully || !_lastExport.Result;

    /// <summary>Exports a revision. Returns when the file is written, or after the <see cref="Timeout"/>.</summary>
    /// <param name="previous">The content of the cluster file that the node has run so far.</param>
    /// <param name="keepsEdit">
    /// True if the revision was committed earlier. If it has also been exported earlier, the file is left alone, so
    /// that an operator's later edit survives.
    /// </param>
    public void Export(NextConfiguration revision, byte[] previous, bool keepsEdit) =>
        Enqueue(() => TryExport(revision, previous, keepsEdit, isRetry: false));

    /// <summary>Repeats the last export if it failed. An export that hangs is left to finish.</summary>
    public void Retry(NextConfiguration running)
    {
        if (_lastExport.IsCompleted && IsPending)
            Enqueue(() => TryExport(running, running.File, keepsEdit: false, isRetry: true));
    }

    private void Enqueue(Func<bool> export)
    {
        _lastExport = _lastExport.ContinueWith(
            _ => export(), CancellationToken.None, TaskContinuationOptions.LongRunning, TaskScheduler.Default);
        _lastExport.Wait(Timeout);
    }

    /// <summary>Writes the revision to the cluster file, unless an operator's edit must be kept.</summary>
    /// <returns>False if the export must be retried. Only the first attempt logs its failure.</returns>
    private bool TryExport(NextConfiguration revision, byte[] previous, bool keepsEdit, bool isRetry)
    {
        var revisionNumber = revision.Agreed.Number;
        try
        {
            if (keepsEdit && files.IsExported(revision)) return true;
            // Keep the file if an operator has repaired or edited it since the node failed to replace it.
            if (isRetry && files.WasChangedAfterFailedExport(revision)) return true;
            if (!isRetry && files.Compare(previous) == FileState.Outdated)
                log.Warning("config", $"{path} is outdated, so revision {revisionNumber} replaces it");

            // Export returns null on success, and otherwise the reason for the failure.
            if (files.Export(revision) is not { } failureReason) return true;
            if (!isRetry)
                log.Error(
                    "config", $"{path} cannot be written, so this node keeps change {revisionNumber} with its data, "
                    + $"and runs by that until the file is edited: {failureReason}");
            return false;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            if (!isRetry) log.Warning("config", $"cannot write change {revisionNumber} to {path} yet: {fault.Message}");
            return false;
        }
    }
}
