using System.Globalization;
using System.IO.Compression;
using System.Text;

namespace Ocf.Sim;

/// <summary>
/// Parses trace files. For any input it returns a trace, or throws a <see cref="TraceFault"/> that says what is wrong,
/// where, and what to do about it.
/// </summary>
/// <remarks>
/// A trace file has lines of the form <c>keyword value</c>, then an empty line, and then Brotli-compressed content.
/// </remarks>
public sealed class TraceReader
{
    private const string RetryAdvice = "copy it once more, or record the run again";

    private readonly byte[] _bytes;
    private int _position;
    private int _lineNumber;

    private TraceReader(byte[] bytes) => _bytes = bytes;

    /// <summary>
    /// Whether the bytes begin like a trace file, even one that is damaged or of another format version.
    /// </summary>
    public static bool IsTrace(ReadOnlySpan<byte> start) =>
        start.StartsWith(Encoding.ASCII.GetBytes(TraceHeader.Magic));

    public static RunTrace Read(byte[] bytes) => new TraceReader(bytes).Read();

    private RunTrace Read()
    {
        if (!IsTrace(_bytes)) throw new TraceFault("1:1", "this is no trace of a run");
        var format = ReadHeaderLine(TraceHeader.Magic);
        var program = ReadHeaderLine(TraceHeader.Program);
        if (format != $"{TraceHeader.FormatVersion}")
            throw new TraceFault(
                $"1:{TraceHeader.Magic.Length + 2}", // Line 1, at the column after the keyword and its space.
                $"this trace is in format {format}, and this program reads format {TraceHeader.FormatVersion}: "
                + $"take the program "
                + $"that wrote it ({program}), or record the run again");
        var scenario = ReadHeaderLine(TraceHeader.Scenario);
        var seed = ParseNumber(ReadHeaderLine(TraceHeader.Seed), NumberStyles.None);
        var search = ReadHeaderLine(TraceHeader.Search);
        var slotText = ReadHeaderLine(TraceHeader.Slot);
        // The slot is the time step within which a search reordered inputs, in ticks. The mask and the minimum keep it
        // positive, whatever the file says.
        TimeSpan? slot = slotText == TraceHeader.None
            ? null
            : new TimeSpan(Math.Max(1, (long)(ParseNumber(slotText, NumberStyles.None) & long.MaxValue)));
        var hash = ParseNumber(ReadHeaderLine(TraceHeader.Hash), NumberStyles.AllowHexSpecifier);
        var content = new TraceContentReader(ReadContent());
        var text = content.ReadText();
        var checkpoints = content.ReadCheckpoints();
        return new RunTrace(
            program, scenario, text, seed, search == TraceHeader.None ? "" : search, slot, content.ReadChoices(), hash,
            checkpoints);
    }

    /// <summary>Reads the rest of the header, verifies the size and the digest, and decompresses the content.</summary>
    private byte[] ReadContent()
    {
        var sizes = ReadHeaderLine(TraceHeader.Content).Split(' ');
        if (sizes.Length != 2) throw CreateDamageFault("two numbers are expected here");
        var packedSize = (long)Math.Min(ParseNumber(sizes[0], NumberStyles.None), long.MaxValue);
        var unpackedSize = ParseNumber(sizes[1], NumberStyles.None);
        if (unpackedSize > TraceHeader.MaxContentBytes)
            throw CreateDamageFault($"{unpackedSize} bytes are more than any trace has");
        // The digest covers the header lines before the digest's own line, and the compressed content.
        var header = _bytes.AsSpan(0, _position);
        var digest = ParseNumber(ReadHeaderLine(TraceHeader.Digest), NumberStyles.AllowHexSpecifier);
        var digestLine = _lineNumber;
        if (ReadHeaderLine("") != "") throw CreateDamageFault("an empty line is expected here");
        var packed = _bytes.AsSpan(_position);
        if (packed.Length < packedSize)
            throw new TraceFault(
                $"byte {_bytes.Length}",
                $"the file ends here, and {packedSize - packed.Length} bytes are missing: it was cut short; "
                + $"{RetryAdvice}");
        if (packed.Length > packedSize)
            throw new TraceFault(
                $"byte {_position + packedSize}",
                $"the trace ends here, and {packed.Length - packedSize} bytes follow: something was added; "
                + $"{RetryAdvice}");
        var actualDigest = TraceWriter.ComputeDigest(header, packed);
        if (actualDigest != digest)
            throw new TraceFault(
                $"{digestLine}:{TraceHeader.Digest.Length + 2}",
                $"the file's digest is {actualDigest:x16} where {digest:x16} is noted: it is damaged; {RetryAdvice}");
        return ReadContent(packed.ToArray(), (int)unpackedSize);
    }

    /// <summary>Decompresses the content, and verifies that it has the size that the header declares.</summary>
    private byte[] ReadContent(byte[] packed, int unpackedSize)
    {
        try
        {
            using var brotli = new BrotliStream(new MemoryStream(packed), CompressionMode.Decompress);
            using var content = new MemoryStream();
            var buffer = new byte[1 << 16];
            // Stop once the declared size is exceeded, so that a damaged file cannot fill the memory.
            while (content.Length <= unpackedSize && brotli.Read(buffer) is > 0 and var read)
                content.Write(buffer, 0, read);
            if (content.Length == unpackedSize) return content.ToArray();
        }
        catch (InvalidDataException)
        {
            // Reported by the exception below.
        }

        throw new TraceFault(
            $"byte {_position}", $"what is packed here cannot be unpacked: it is damaged; {RetryAdvice}");
    }

    /// <summary>
    /// Reads the next line, which must begin with the keyword, and returns the rest of the line. An empty keyword
    /// matches any line.
    /// </summary>
    private string ReadHeaderLine(string keyword)
    {
        _lineNumber++;
        // Look for the end of the line only within the first MaxHeaderBytes of the file.
        var headerEnd = Math.Min(_bytes.Length, TraceHeader.MaxHeaderBytes);
        var rest = _bytes.AsSpan(_position, headerEnd - Math.Min(_position, TraceHeader.MaxHeaderBytes));
        var end = rest.IndexOf((byte)'\n');
        var line = Encoding.UTF8.GetString(rest[..Math.Max(0, end)]);
        var prefix = keyword == "" ? "" : $"{keyword} ";
        if (end < 0 || !line.StartsWith(prefix, StringComparison.Ordinal))
            throw CreateDamageFault(
                keyword == "" ? "an empty line is expected here" : $"a line '{keyword} ...' is expected here");
        _position += end + 1;
        return line[prefix.Length..];
    }

    private ulong ParseNumber(string text, NumberStyles style) =>
        ulong.TryParse(text, style, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw CreateDamageFault($"'{text}' is no number");

    private TraceFault CreateDamageFault(string problem) =>
        new($"{_lineNumber}:1", $"{problem}: the file is damaged; {RetryAdvice}");
}

/// <summary>Thrown for a file that is not a trace, or is damaged.</summary>
/// <param name="place">Line and column, or the byte.</param>
public sealed class TraceFault(string place, string message) : Exception(message)
{
    public string Place { get; } = place;
}
