using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Unicode;

namespace Ocf.Native;

/// <summary>Validates the arguments that a C program passes, and converts them to .NET types.</summary>
internal static unsafe class Arguments
{
    public static void RequireNotNull(void* pointer, [CallerArgumentExpression(nameof(pointer))] string name = "")
    {
        if (pointer is null) throw new ErrnoException(Errno.EINVAL, $"{name} must not be NULL");
    }

    public static string ReadText(byte* text, [CallerArgumentExpression(nameof(text))] string name = "")
    {
        RequireNotNull(text, name);
        var bytes = MemoryMarshal.CreateReadOnlySpanFromNullTerminated(text);
        return Utf8.IsValid(bytes)
            ? Encoding.UTF8.GetString(bytes)
            : throw new ErrnoException(Errno.EINVAL, $"{name} must be UTF-8");
    }

    public static ReadOnlySpan<byte> ReadBytes(
        void* bytes, nuint length, [CallerArgumentExpression(nameof(bytes))] string name = "")
    {
        if (length > 0) RequireNotNull(bytes, name);
        return length <= int.MaxValue
            ? new(bytes, (int)length)
            : throw new ErrnoException(Errno.EMSGSIZE, $"{name} is too long: {length} bytes");
    }

    public static TimeSpan ReadTimeout(int milliseconds) => milliseconds >= -1
        ? TimeSpan.FromMilliseconds(milliseconds)
        : throw new ErrnoException(Errno.EINVAL, $"a timeout is in milliseconds, or -1 for none, not {milliseconds}");
}
