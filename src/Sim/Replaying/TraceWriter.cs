using System.Buffers.Binary;
using System.IO.Compression;
using System.IO.Hashing;
using System.Text;

namespace Ocf.Sim;

/// <summary>
/// Writes a recorded run as a file: a human-readable header, an empty line, and then the content, compressed with
/// Brotli. The content is the scenario, the checkpoints (hashes that show where a replay diverges) and all random
/// choices. The header's last line is a digest, which covers everything but its own line.
/// </summary>
public static class TraceWriter
{
    public static void Write(RunTrace trace, Stream stream)
    {
        var content = SerializeContent(trace);
        var compressed = Compress(content);
        var header = Encoding.UTF8.GetBytes(
            $"{TraceHeader.Magic} {TraceHeader.FormatVersion}\n"
            + $"{TraceHeader.Program} {ReplaceControlCharacters(trace.Program)}\n"
            + $"{TraceHeader.Scenario} {ReplaceControlCharacters(trace.FileName)}\n"
            + $"{TraceHeader.Seed} {trace.Seed}\n"
            + $"{TraceHeader.Search} {ReplaceControlCharacters(trace.Search == "" ? TraceHeader.None : trace.Search)}\n"
            + $"{TraceHeader.Slot} {trace.Slot?.Ticks.ToString() ?? TraceHeader.None}\n"
            + $"{TraceHeader.Hash} {trace.Hash:x16}\n"
            + $"{TraceHeader.Content} {compressed.Length} {content.Length}\n");
        stream.Write(header);
        stream.Write(Encoding.ASCII.GetBytes($"{TraceHeader.Digest} {ComputeDigest(header, compressed):x16}\n\n"));
        stream.Write(compressed);
    }

    /// <summary>Hashes the header lines above the digest, and the compressed content.</summary>
    internal static ulong ComputeDigest(ReadOnlySpan<byte> header, ReadOnlySpan<byte> compressed)
    {
        var hash = new XxHash3();
        hash.Append(header);
        hash.Append(compressed);
        return hash.GetCurrentHashAsUInt64();
    }

    private static byte[] SerializeContent(RunTrace trace)
    {
        using var content = new MemoryStream();
        WriteField(content, Encoding.UTF8.GetBytes(trace.Text));
        WriteField(content, trace.Checkpoints.Count);
        Span<byte> buffer = stackalloc byte[8];
        foreach (var checkpoint in trace.Checkpoints)
        {
            BinaryPrimitives.WriteUInt64LittleEndian(buffer, checkpoint);
            content.Write(buffer);
        }

        var choiceCount = trace.Choices.Choices;
        BinaryPrimitives.WriteInt64LittleEndian(buffer, choiceCount);
        content.Write(buffer);
        WriteField(content, trace.Choices.Streams.Count);
        foreach (var stream in trace.Choices.Streams)
        {
            WriteField(content, Encoding.UTF8.GetBytes(stream.Name));
            WriteField(content, stream.Bytes.WrittenSpan);
        }

        return content.ToArray();
    }

    private static byte[] Compress(byte[] content)
    {
        using var compressed = new MemoryStream();
        using (var brotli = new BrotliStream(compressed, CompressionLevel.Optimal)) brotli.Write(content);
        return compressed.ToArray();
    }

    /// <summary>Writes the bytes, preceded by their length.</summary>
    private static void WriteField(Stream content, ReadOnlySpan<byte> bytes)
    {
        WriteField(content, bytes.Length);
        content.Write(bytes);
    }

    private static void WriteField(Stream content, int count)
    {
        Span<byte> buffer = stackalloc byte[4];
        BinaryPrimitives.WriteInt32LittleEndian(buffer, count);
        content.Write(buffer);
    }

    private static string ReplaceControlCharacters(string text) =>
        string.Concat(text.Select(letter => char.IsControl(letter) ? '?' : letter));
}
