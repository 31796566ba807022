namespace Ocf.Scenarios;

/// <summary>Collects what is wrong in one file, so that its author sees it all at once.</summary>
internal sealed class Diagnostics(SourceText source)
{
    /// <summary>
    /// The maximum number of diagnostics to report. The rest show up when the file is checked again after these are
    /// fixed.
    /// </summary>
    public const int MaxReported = 20;

    /// <summary>The maximum number of diagnostics to store. Further errors are only counted.</summary>
    private const int MaxStored = 1000;

    private readonly List<Diagnostic> _all = [];

    public int ErrorCount { get; private set; }

    public bool HasErrors => ErrorCount > 0;

    public void Error(Place place, string code, string message) => Add(place, Severity.Error, code, message);

    public void Warning(Place place, string code, string message) => Add(place, Severity.Warning, code, message);

    /// <summary>Adds the diagnostics of another file that this one refers to.</summary>
    public void Include(IEnumerable<Diagnostic> others)
    {
        foreach (var other in others)
        {
            if (other.Severity == Severity.Error) ErrorCount++;
            _all.Add(other);
        }
    }

    /// <summary>
    /// Suggests the id that was probably meant. Skips the search once diagnostics are no longer kept, because there may
    /// be thousands of ids.
    /// </summary>
    public string Suggest(string id, IEnumerable<string> ids) => _all.Count < MaxStored ? Suggestion.For(id, ids) : "";

    /// <summary>
    /// Returns the diagnostics in file order. Warnings are included only if there is no error, because many warnings
    /// merely follow from a misspelt key.
    /// </summary>
    public IReadOnlyList<Diagnostic> Report() =>
    [
        .. _all
            .Where(each => each.Severity == Severity.Error || !HasErrors)
            .OrderBy(each => each.Line)
            .ThenBy(each => each.Column)
            .Distinct()
            .Take(MaxReported),
    ];

    private void Add(Place place, Severity severity, string code, string message)
    {
        if (severity == Severity.Error) ErrorCount++;
        if (_all.Count >= MaxStored) return;
        var line = source.Line(place.Line);
        var length = Math.Clamp(place.Length, 1, Math.Max(1, line.Length - place.Column + 1));
        _all.Add(new Diagnostic(
            source.FileName, place.Line, place.Column, length, severity, code, ReplaceControlCharacters(message),
            ReplaceControlCharacters(line)));
    }

    /// <summary>
    /// Replaces control characters with spaces, so that a file's content cannot send commands to a terminal.
    /// </summary>
    private static string ReplaceControlCharacters(string text) =>
        string.Create(text.Length, text, static (span, from) =>
        {
            for (var i = 0; i < span.Length; i++) span[i] = char.IsControl(from[i]) ? ' ' : from[i];
        });
}
