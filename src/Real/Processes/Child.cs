namespace Ocf.Real;

/// <summary>A program to run in a session of its own, so that it can be killed with all that it started.</summary>
/// <param name="Environment">The complete environment, as <c>NAME=value</c>. Nothing is inherited.</param>
/// <param name="Input">What it reads on its standard input, then end of file.</param>
/// <param name="IsUrgent">Whether the program is started ahead of other waiting programs.</param>
internal sealed record ChildSpec(
    string Path,
    IReadOnlyList<string> Arguments,
    IReadOnlyList<string> Environment,
    string Input,
    TimeSpan Timeout,
    bool IsUrgent)
{
    /// <summary>
    /// How many bytes are kept from the end of its standard output, and likewise of its standard error.
    /// </summary>
    public int MaxOutput { get; init; } = CappedOutput.DefaultMaxBytes;

    public Launch Launch => new(Path, Arguments, Environment);
}

/// <summary>How the run of a child process ended.</summary>
internal enum ChildEnd
{
    Exited,
    Signalled,

    /// <summary>The child timed out, and its whole process group was killed.</summary>
    TimedOut,
    NotStarted,
}

/// <summary>The outcome of running a <see cref="ChildSpec"/>, with its captured standard output and error.</summary>
/// <param name="Code">The exit code, or the signal.</param>
internal sealed record ChildResult(ChildEnd End, int Code, string Output, string Error)
{
    private const int MaxLineLength = 300;

    /// <summary>Debian's fence agents print this hint after the line that says what is wrong.</summary>
    private const string UsageHint = "Please use '-h' for usage";

    /// <summary>The last line of <see cref="Error"/>, where programs say why they gave up; else empty.</summary>
    public string LastErrorLine
    {
        get
        {
            var last = Error.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .LastOrDefault(line => !line.EndsWith(UsageHint, StringComparison.Ordinal), "");
            return PlainText.CleanLine(last[..Math.Min(last.Length, MaxLineLength)]);
        }
    }
}

/// <summary>
/// Keeps the last bytes of a child's output. Earlier output is still read, so that a full pipe cannot block the child,
/// and is then dropped.
/// </summary>
internal sealed class CappedOutput(int maxBytes)
{
    /// <summary>The default limit in bytes, which is enough for a program's final messages.</summary>
    public const int DefaultMaxBytes = 64 << 10;

    private readonly MemoryStream _bytes = new();

    public void Add(ReadOnlySpan<byte> bytes)
    {
        _bytes.Write(bytes);
        // Trim only at twice the limit, so that the bytes are not copied on every write.
        if (_bytes.Length < 2 * maxBytes) return;
        var tail = _bytes.GetBuffer().AsSpan((int)_bytes.Length - maxBytes, maxBytes).ToArray();
        _bytes.SetLength(0);
        _bytes.Write(tail);
    }

    public override string ToString()
    {
        var length = (int)Math.Min(maxBytes, _bytes.Length);
        return System.Text.Encoding.UTF8.GetString(_bytes.GetBuffer(), (int)_bytes.Length - length, length);
    }
}
