using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>How the archive's command has ended when it gave no file.</summary>
/// <param name="Output">What it has printed, as one line.</param>
internal sealed record ArchiveRefusal(string Name, int ExitCode, string Output)
{
    /// <summary>Stands for the exit code if the archive has given a file that is of no use.</summary>
    public const int Unusable = int.MaxValue;

    public override string ToString() => ExitCode == Unusable
        ? Output
        : $"exit code {ExitCode}{(Output == "" ? "" : $": {MessageText.Fit(Output, 250)}")}";
}

/// <summary>
/// Reads the archive, and tells a file that is not there from one that cannot be fetched. A command such as <c>cp</c>
/// has one exit code for both. So a refusal counts as "not there" only if it looks like those for other absent files.
/// </summary>
/// <param name="data">A data directory of the archive's database, by which pgBackRest selects its files.</param>
/// <param name="folder">Takes the fetched file and the command's output.</param>
internal sealed partial class ArchiveReader(
    ServerPaths paths, ServerOptions options, string data, string folder, CancellationToken cancellation)
{
    /// <summary>A forced promotion skips 32 timelines, of which the archive has no history.</summary>
    private const int MaxSkippedTimelines = 40;

    /// <summary>PostgreSQL takes a higher exit code for a failure of the command itself.</summary>
    private const int LastUsualExitCode = 125;

    private const int PgBackRestNotFound = 1;

    /// <summary>Has the result of the last successful <see cref="Fetch"/>.</summary>
    public string Fetched => Path.Combine(folder, "fetched");

    /// <returns>Null if the archive has given the file.</returns>
    public ArchiveRefusal? Fetch(string name)
    {
        if (options is { Stanza: "", RestoreCommand: "" })
            return new ArchiveRefusal(name, 1, "no archive is configured");
        var output = Path.Combine(Directory.CreateDirectory(folder).FullName, "output");
        File.Delete(Fetched);
        File.Delete(output);
        var code = ArchiveCommand.Run(paths, CommandFor(name, output), cancellation);
        return code == 0 && new FileInfo(Fetched) is { Exists: true, Length: > 0 }
            ? null
            : new ArchiveRefusal(name, code, ServerFiles.Read(output).Trim().ReplaceLineEndings(" "));
    }

    /// <summary>The history files above that timeline. PostgreSQL's own search would end at the first gap.</summary>
    public SortedDictionary<int, string> FetchHistoriesAbove(int timeline)
    {
        SortedDictionary<int, string> texts = [];
        List<ArchiveRefusal> refusals = [];
        for (int next = timeline + 1, newest = timeline; next <= newest + MaxSkippedTimelines; next++)
        {
            if (Fetch(WalFolder.HistoryName(next)) is { } refusal) refusals.Add(refusal);
            else texts[newest = next] = File.ReadAllText(Fetched);
        }

        CheckAreAbsent(refusals);
        return texts;
    }

    /// <exception cref="IOException">One of those files may be in the archive, and cannot be fetched.</exception>
    public void CheckAreAbsent(List<ArchiveRefusal> refusals)
    {
        var failed =
            refusals.Find(IsError) ?? FindOdd(refusals, each => $"{each.ExitCode}") ?? FindOdd(refusals, WordsOf);
        if (failed is not null) throw new IOException($"{failed.Name} cannot be fetched from the archive ({failed})");
    }

    /// <summary>Without the file's name, times and process ids.</summary>
    private static string WordsOf(ArchiveRefusal refusal) => Digits().Replace(refusal.Output, "");

    private string[] CommandFor(string name, string output) => options.Stanza == ""
        ? ArchiveCommand.InShell(
            paths.Data, ArchiveCommand.Expand(options.RestoreCommand, name, Fetched, paths.Data), output)
        : ArchiveCommand.InShell(
            data,
            $"pgbackrest --stanza={options.Stanza} --pg1-path={ArchiveTool.Quote(data)} --log-level-console=warn "
                + $"archive-get {name} {ArchiveTool.Quote(Fetched)}",
            output);

    /// <summary>If one of several repositories fails, pgBackRest only warns, and answers for the others.</summary>
    private bool IsError(ArchiveRefusal refusal) => options.Stanza == ""
        ? refusal.ExitCode > LastUsualExitCode
        : refusal.ExitCode != PgBackRestNotFound
            || (WalFolder.IsSegment(refusal.Name) && RepositoryError().IsMatch(refusal.Output));

    /// <summary>
    /// A refusal that differs from most others, also when it is repeated. If the command never prints the same twice,
    /// no answer is the usual one, and its words show nothing.
    /// </summary>
    private ArchiveRefusal? FindOdd(List<ArchiveRefusal> refusals, Func<ArchiveRefusal, string> answerOf)
    {
        var usual = refusals.GroupBy(answerOf).FirstOrDefault(group => group.Count() * 2 > refusals.Count)?.Key;
        return usual is null
            ? null
            : refusals.Find(each =>
                answerOf(each) != usual && (Fetch(each.Name) is not { } again || answerOf(again) != usual));
    }

    [GeneratedRegex(@"repo\d+: \[\w+Error\]")]
    private static partial Regex RepositoryError();

    [GeneratedRegex("[0-9A-F]")]
    private static partial Regex Digits();
}
