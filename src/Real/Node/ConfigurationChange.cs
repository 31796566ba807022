using System.Buffers;
using System.Globalization;
using System.IO.Compression;
using Ocf.Groups;

namespace Ocf.Real;

/// <summary>A cluster file that the members agree on, as the replicated state keeps it.</summary>
/// <param name="By">The user and the machine that submitted the file.</param>
/// <param name="File">The bytes of the cluster file.</param>
public sealed record ConfigurationChange(DateTimeOffset At, string By, byte[] File)
{
    /// <summary>
    /// The maximum size of a cluster file in bytes, far more than any cluster needs. Text that unpacks to more is
    /// damaged.
    /// </summary>
    public const int MaxFile = 4 << 20;

    private const string TimeFormat = "yyyy-MM-dd'T'HH:mm:ss'Z'";

    /// <summary>
    /// Parses the stored form: the time, the author and the compressed file. Returns null if the text is malformed.
    /// </summary>
    public static ConfigurationChange? Parse(string text)
    {
        if (text.Split(' ') is not [_, _, var packed]) return null;
        if (ParseHeader(text) is not var (at, by)) return null;
        var bytes = new byte[packed.Length];
        if (!Convert.TryFromBase64String(packed, bytes, out var length)) return null;
        // Rent the buffer: allocating one this large per revision would cause full garbage collections, which pause the
        // node.
        using var file = MemoryPool<byte>.Shared.Rent(MaxFile);
        return BrotliDecoder.TryDecompress(bytes.AsSpan(0, length), file.Memory.Span[..MaxFile], out var written)
            ? new ConfigurationChange(at, by, file.Memory[..written].ToArray())
            : null;
    }

    /// <summary>Parses the time and the author without unpacking the file. Null if the text is malformed.</summary>
    internal static (DateTimeOffset At, string By)? ParseHeader(string text)
    {
        // Cut off the last field first, so that the large compressed file is not copied.
        var header = text[..(text.LastIndexOf(' ') + 1)];
        if (header.Split(' ') is not [var time, var by, _]) return null;
        var isValid = DateTimeOffset.TryParseExact(
            time, TimeFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at);
        return isValid ? (at, by) : null;
    }

    /// <summary>The text that <see cref="Parse"/> reads.</summary>
    public override string ToString()
    {
        const int fastQuality = 5;
        const int bestQuality = 11;
        // The best compression is fifty times slower, so use it only if it may make the text fit in one value of the
        // replicated state (StateLimits.Value), as protocol level 2 requires.
        var text = Pack(fastQuality);
        var isSlightlyTooLong = text.Length is > StateLimits.Value and < StateLimits.Value * 3 / 2;
        return isSlightlyTooLong ? Pack(bestQuality) : text;
    }

    private string Pack(int quality)
    {
        const int windowBits = 22;
        var packed = new byte[BrotliEncoder.GetMaxCompressedLength(File.Length)];
        if (!BrotliEncoder.TryCompress(File, packed, out var length, quality, windowBits))
            throw new InvalidOperationException("the compressed file is longer than it can be");
        var time = At.UtcDateTime.ToString(TimeFormat, CultureInfo.InvariantCulture);
        return $"{time} {By.Replace(' ', '_')} {Convert.ToBase64String(packed, 0, length)}";
    }
}
