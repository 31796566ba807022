using System.Buffers.Binary;

namespace Ocf.Mpi;

/// <summary>A message between a job's runner (<c>ocf mpi run</c>) and its proxies, one on each node.</summary>
/// <remarks>A rank is one process of the MPI job, and is known by its number.</remarks>
internal sealed record JobMessage(JobMessageKind Kind, int Rank = 0, int Code = 0, ReadOnlyMemory<byte> Data = default)
{
    private const int RankOffset = 1;
    private const int CodeOffset = 5;
    private const int DataOffset = 9;

    public static JobMessage Decode(byte[] bytes) => new(
        Kind: (JobMessageKind)bytes[0],
        Rank: BinaryPrimitives.ReadInt32LittleEndian(bytes.AsSpan(RankOffset)),
        Code: BinaryPrimitives.ReadInt32LittleEndian(bytes.AsSpan(CodeOffset)),
        Data: bytes.AsMemory(DataOffset));

    public byte[] Encode()
    {
        var bytes = new byte[DataOffset + Data.Length];
        bytes[0] = (byte)Kind;
        BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(RankOffset), Rank);
        BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(CodeOffset), Code);
        Data.CopyTo(bytes.AsMemory(DataOffset));
        return bytes;
    }
}

internal enum JobMessageKind : byte
{
    /// <summary>
    /// Tells the proxies to start their ranks. It is sent once all have joined, so that none can miss a rank's message.
    /// </summary>
    Start,

    /// <summary>Tells the proxies to kill their ranks and send their remaining output.</summary>
    Stop,

    /// <summary>A proxy's last message.</summary>
    Stopped,

    /// <summary>Standard input for rank 0. Empty data means the end of the file.</summary>
    Input,
    /// <summary>A proxy has passed input on to rank 0, so the runner may send more.</summary>
    InputWritten,

    /// <summary>Output of a rank. The code is the file descriptor, 1 or 2.</summary>
    Output,
    /// <summary>The runner has written a rank's output, so that rank's proxy may send more.</summary>
    OutputWritten,

    /// <summary>A rank has sent <c>init</c> in PMI, the protocol between an MPI process and its launcher.</summary>
    Initialized,

    /// <summary>A rank publishes a value to the others (a PMI put). The data is a key, a space and a value.</summary>
    Put,
    BarrierEntered,
    Finalized,

    /// <summary>A rank has exited. The code is its status from <c>waitpid</c>.</summary>
    Exited,

    /// <summary>The job must end with this code. The data says what the rank did.</summary>
    Failed,
}
