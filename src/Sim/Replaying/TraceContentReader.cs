using System.Buffers.Binary;
using System.Text;

namespace Ocf.Sim;

/// <summary>
/// Reads the decompressed content of a trace file sequentially. A trace file records a simulated run, so that the run
/// can be replayed. Numbers are little-endian, and each text or list begins with its length.
/// </summary>
internal sealed class TraceContentReader(byte[] bytes)
{
    private int _position;

    public string ReadText() => Encoding.UTF8.GetString(ReadLengthPrefixedBytes());

    /// <summary>Reads the hashes that the run had at regular intervals.</summary>
    public IReadOnlyList<ulong> ReadCheckpoints()
    {
        var checkpoints = new List<ulong>();
        for (var remaining = ReadCount(); remaining > 0; remaining--)
            checkpoints.Add(BinaryPrimitives.ReadUInt64LittleEndian(ReadBytes(sizeof(ulong))));
        return checkpoints;
    }

    /// <summary>
    /// Reads the run's random choices, which end the file: their total number, and then each named stream of choices.
    /// </summary>
    public ChoiceRecording ReadChoices()
    {
        var choices = new ChoiceRecording
        {
            Choices = BinaryPrimitives.ReadInt64LittleEndian(ReadBytes(sizeof(long))),
        };
        for (var remaining = ReadCount(); remaining > 0; remaining--)
            choices.AddEncodedStream(ReadText(), ReadLengthPrefixedBytes());
        if (_position < bytes.Length) throw CreateDamageFault();
        return choices;
    }

    private ReadOnlySpan<byte> ReadLengthPrefixedBytes() => ReadBytes(ReadCount());

    private int ReadCount() => BinaryPrimitives.ReadInt32LittleEndian(ReadBytes(sizeof(int)));

    private ReadOnlySpan<byte> ReadBytes(int count)
    {
        if (count < 0 || count > bytes.Length - _position) throw CreateDamageFault();
        _position += count;
        return bytes.AsSpan(_position - count, count);
    }

    private TraceFault CreateDamageFault() => new(
        $"unpacked byte {_position}", "the choices are not written as they should be: record the run again");
}
