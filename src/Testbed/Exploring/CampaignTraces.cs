namespace Ocf.TestbedCli;

/// <summary>
/// Writes the traces of a search beside its result: one file for each failed run that the report shows. A file's name
/// does not depend on the shard that wrote it, so all shards can share one folder.
/// </summary>
internal static class CampaignTraces
{
    public const string Folder = "traces";

    public static void Write(string folder, CampaignReport report)
    {
        var names = ResultNames.MakeUnique(report.Scenarios.Select(tally => tally.Name));
        foreach (var (tally, name) in report.Scenarios.Zip(names))
            foreach (var claim in tally.Claims)
                claim.UpdateFailures(failure => WriteTrace(folder, name, failure));
    }

    /// <summary>
    /// Writes the failure's trace, if it has one, and returns the failure with the file's path instead.
    /// </summary>
    private static FoundFailure WriteTrace(string folder, string name, FoundFailure failure)
    {
        if (failure.Trace is not { } trace) return failure;
        var file = Path.Combine(Folder, $"{name}-seed-{failure.Seed}-run-{failure.Run}.trace");
        TraceFiles.Write(Path.Combine(folder, file), trace);
        return failure with { Trace = null, TraceFile = file };
    }
}
