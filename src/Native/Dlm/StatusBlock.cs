using System.Runtime.InteropServices;

namespace Ocf.Native;

/// <summary>
/// Mirrors <c>struct dlm_lksb</c>, the lock status block in which a libdlm client receives the result of a request.
/// </summary>
[StructLayout(LayoutKind.Sequential)]
internal unsafe struct StatusBlock
{
    // The values of Status that are not errno values.
    public const int Cancelled = 0x10001, Unlocked = 0x10002, InProgress = 0x10003;

    // The bits of Flags.
    public const byte Demoted = 1, ValueNotValid = 2, AlternativeMode = 4;

    private const int ValueLength = 32;

    public int Status;
    public uint LockId;
    public byte Flags;
    public byte* ValuePointer;

    /// <summary>The client's buffer for the lock value block; empty if it has supplied none.</summary>
    public readonly Span<byte> Value => ValuePointer is null ? [] : new(ValuePointer, ValueLength);
}
