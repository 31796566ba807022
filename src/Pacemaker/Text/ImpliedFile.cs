namespace Ocf.Pacemaker;

/// <summary>
/// A file that pcs would write in addition to the CIB. Each of its lines records the line of the input from which it
/// came.
/// </summary>
internal sealed class ImpliedFile
{
    private readonly List<(string Text, int Line)> _lines = [];

    public bool IsEmpty => _lines.Count == 0;

    public string Text => string.Join('\n', _lines.Select(each => each.Text));

    public void Add(CibWord source, string line) => _lines.Add((line.ReplaceLineEndings(" "), source.Line));

    /// <summary>Maps a line number of this file to the line of the input. Both count from 1.</summary>
    public int GetSourceLine(int line) => _lines[Math.Clamp(line, 1, _lines.Count) - 1].Line;
}
