namespace Ocf.Native;

/// <summary>The <c>LKF_</c> values of <c>libdlm.h</c>.</summary>
[Flags]
internal enum DlmFlags : uint
{
    NoQueue = 0x1,
    Cancel = 0x2,
    Convert = 0x4,
    ValueBlock = 0x8,
    QueueConversion = 0x10,
    InvalidateValue = 0x20,
    ConversionDeadlock = 0x40,
    Persistent = 0x80,
    NoDeadlockWait = 0x100,
    NoDeadlockBlock = 0x200,
    Expedite = 0x400,
    NoQueueBast = 0x800,
    HeadOfQueue = 0x1000,
    NoOrder = 0x2000,
    Orphan = 0x4000,
    AlternativePr = 0x8000,
    AlternativeCw = 0x10000,
    ForceUnlock = 0x20000,
    Timeout = 0x40000,
    Wait = 0x80000000,
}
