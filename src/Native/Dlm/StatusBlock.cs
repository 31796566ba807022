using System.Runtime.InteropServices;

namespace Ocf.Native;

/// <summary><c>struct dlm_lksb</c>.</summary>
[StructLayout(LayoutKind.Sequential)]
internal unsafe struct StatusBlock
{
    public const int Cancelled = 0x10001, Unlocked = 0x10002, InProgress = 0x10003;
    public const byte Demoted = 1, ValueNotValid = 2, AlternativeMode = 4;

    private const int ValueLength = 32;

    public int Status;
    public uint LockId;
    public byte Flags;
    public byte* ValuePointer;

    public readonly Span<byte> Value => ValuePointer is null ? [] : new(ValuePointer, ValueLength);
}
