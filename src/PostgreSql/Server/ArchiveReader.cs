using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>The result of an archive command that did not deliver the file <paramref name="Name"/>.</summary>
/// <param name="Name">The name of the requested file.</param>
/// <param name="ExitCode">The command's exit code, or <see cref="Unusable"/>.</param>
/// <param name="Output">The command's output, as one line.</param>
internal sealed record ArchiveRefusal(string Name, int ExitCode, string Output)
{
    /// <summary>Used as the exit code if the archive delivered a file that is unusable.</summary>
    public const int Unusable = int.MaxValue;

    public override string ToString() => ExitCode == Unusable
        ? Output
        : $"exit code {ExitCode}{(Output == "" ? "" : $": {MessageText.Fit(Output, maxBytes: 250)}")}";
}

/// <summary>
/// Fetches files from the WAL archive, and distinguishes a file that is absent from one that cannot be fetched. A
/// command such as <c>cp</c> has the same exit code for both, so a refusal counts as "absent" only if it looks like the
/// refusals for other absent files.
/// </summary>
/// <param name="dataDirectory">
/// A data directory of the archive's database, by which pgBackRest selects its files.
/// </param>
/// <param name="folder">The folder for the fetched file and the command's output.</param>
internal sealed partial class ArchiveReader(
    ServerPaths paths, ServerOptions options, string dataDirectory, string folder, CancellationToken cancellation)
{
    /// <summary>
    /// How many timelines in a row may lack a history file before the search ends. A forced promotion skips 32.
    /// </summary>
    private const int MaxSkippedTimelines = 40;

    /// <summary>PostgreSQL treats a higher exit code as a failure of the command itself.</summary>
    private const int MaxOrdinaryExitCode = 125;

    private const int PgBackRestNotFound = 1;

    /// <summary>The path of the file that the last successful <see cref="Fetch"/> delivered.</summary>
    public string FetchedFile => Path.Combine(folder, "fetched");

    private bool UsesPgBackRest => options.Stanza != "";

    /// <summary>Fetches a file from the archive to <see cref="FetchedFile"/>.</summary>
    /// <returns>Null if the archive has delivered the file; otherwise its refusal.</returns>
    public ArchiveRefusal? Fetch(string name)
    {
        // The archive is read with pgBackRest if a stanza is configured, and otherwise with the restore command.
        if (options is { Stanza: "", RestoreCommand: "" })
            return new ArchiveRefusal(name, ExitCode: 1, "no archive is configured");
        var outputFile = Path.Combine(Directory.CreateDirectory(folder).FullName, "output");
        File.Delete(FetchedFile);
        File.Delete(outputFile);
        var code = ArchiveCommand.Run(paths, BuildCommand(name, outputFile), cancellation);
        return code == 0 && new FileInfo(FetchedFile) is { Exists: true, Length: > 0 }
            ? null
            : new ArchiveRefusal(name, code, ServerFiles.Read(outputFile).Trim().ReplaceLineEndings(" "));
    }

    /// <summary>
    /// Fetches the history files of all later timelines, skipping gaps. PostgreSQL's own search would end at the first
    /// gap.
    /// </summary>
    public SortedDictionary<int, string> FetchHistoriesAbove(int timeline)
    {
        SortedDictionary<int, string> texts = [];
        List<ArchiveRefusal> refusals = [];
        var newest = timeline;
        for (var next = timeline + 1; next <= newest + MaxSkippedTimelines; next++)
        {
            if (Fetch(WalFolder.HistoryName(next)) is { } refusal)
            {
                refusals.Add(refusal);
                continue;
            }

            newest = next;
            texts[next] = File.ReadAllText(FetchedFile);
        }

        CheckAreAbsent(refusals);
        return texts;
    }

    /// <summary>Checks that all the refusals mean that the file is absent.</summary>
    /// <exception cref="IOException">One of those files may be in the archive, and cannot be fetched.</exception>
    public void CheckAreAbsent(List<ArchiveRefusal> refusals)
    {
        // An absent file is refused like most of the others: with the same exit code, and with the same output.
        var suspectRefusal = refusals.Find(IsError)
            ?? FindOutlier(refusals, each => $"{each.ExitCode}")
            ?? FindOutlier(refusals, NormalizeOutput);
        if (suspectRefusal is not null)
            throw new IOException($"{suspectRefusal.Name} cannot be fetched from the archive ({suspectRefusal})");
    }

    /// <summary>Returns the command's output without digits, which removes file names, times and process ids.</summary>
    private static string NormalizeOutput(ArchiveRefusal refusal) => HexDigitPattern().Replace(refusal.Output, "");

    private string[] BuildCommand(string name, string outputFile)
    {
        if (!UsesPgBackRest)
            return ArchiveCommand.WrapInShell(
                paths.Data, ArchiveCommand.Expand(options.RestoreCommand, name, FetchedFile, paths.Data), outputFile);
        return ArchiveCommand.WrapInShell(
            dataDirectory,
            $"pgbackrest --stanza={options.Stanza} --pg1-path={ArchiveTool.Quote(dataDirectory)} "
            + $"--log-level-console=warn "
                + $"archive-get {name} {ArchiveTool.Quote(FetchedFile)}",
            outputFile);
    }

    /// <summary>
    /// Whether the refusal shows an error rather than an absent file. If one of several repositories fails, pgBackRest
    /// only prints a warning, and answers for the others.
    /// </summary>
    private bool IsError(ArchiveRefusal refusal)
    {
        if (!UsesPgBackRest) return refusal.ExitCode > MaxOrdinaryExitCode;
        if (refusal.ExitCode != PgBackRestNotFound) return true;
        // pgBackRest says "not found", but a repository that failed may have the file.
        return WalFolder.IsSegment(refusal.Name) && RepositoryErrorPattern().IsMatch(refusal.Output);
    }

    /// <summary>
    /// Returns a refusal that differs from the majority, even on a retry; null if there is none. Refusals are compared
    /// by a signature, such as the exit code. If no signature has a majority, they prove nothing, and null is returned.
    /// </summary>
    private ArchiveRefusal? FindOutlier(List<ArchiveRefusal> refusals, Func<ArchiveRefusal, string> getSignature)
    {
        var majority = refusals.GroupBy(getSignature).FirstOrDefault(group => group.Count() * 2 > refusals.Count)?.Key;
        if (majority is null) return null;
        return refusals.Find(each => getSignature(each) != majority && DiffersOnRetry(each));

        bool DiffersOnRetry(ArchiveRefusal refusal) =>
            Fetch(refusal.Name) is not { } again || getSignature(again) != majority;
    }

    /// <summary>Matches pgBackRest's warning about a repository, such as <c>repo1: [FileOpenError]</c>.</summary>
    [GeneratedRegex(@"repo\d+: \[\w+Error\]")]
    private static partial Regex RepositoryErrorPattern();

    [GeneratedRegex("[0-9A-F]")]
    private static partial Regex HexDigitPattern();
}
