using System.Runtime.CompilerServices;
using System.Text;

namespace Ocf.Native;

/// <summary>Reads the kinds of argument that <c>ocf/service.h</c> describes.</summary>
internal static unsafe class ServiceArguments
{
    /// <summary>The length <c>OCF_TEXT</c>, which says that the data is a NUL-terminated string.</summary>
    private static readonly nuint TextLengthMarker = nuint.MaxValue;

    /// <summary>Reads a data argument as text if its length is <c>OCF_TEXT</c>, and otherwise as bytes.</summary>
    public static (string? Text, byte[]? Bytes) ReadData(
        byte* data, nuint length, [CallerArgumentExpression(nameof(data))] string name = "") =>
        length == TextLengthMarker
            ? (Arguments.ReadText(data, name), null)
            : (null, Arguments.ReadBytes(data, length, name).ToArray());

    /// <summary>
    /// Copies a data argument for a service that handles only bytes. With <c>OCF_TEXT</c>, copies the text without its
    /// NUL.
    /// </summary>
    public static byte[] CopyData(
        void* data, nuint length, int limit, [CallerArgumentExpression(nameof(data))] string name = "")
    {
        if (length == TextLengthMarker)
            length = (nuint)Encoding.UTF8.GetByteCount(Arguments.ReadText((byte*)data, name));
        return length <= (nuint)limit
            ? Arguments.ReadBytes(data, length, name).ToArray()
            : throw new ErrnoException(Errno.EMSGSIZE, $"{name} has at most {limit} bytes, not {length}");
    }

    /// <summary>Copies a struct whose first field is its own size, after checking that the size is right.</summary>
    public static T ReadSizedStruct<T>(T* source, [CallerArgumentExpression(nameof(source))] string name = "")
        where T : unmanaged
    {
        Arguments.RequireNotNull(source, name);
        Check(*(nuint*)source == (nuint)sizeof(T), $"set {name}->size to the struct's sizeof, which is {sizeof(T)}");
        return *source;
    }

    public static string? ReadOptionalText(byte* text, [CallerArgumentExpression(nameof(text))] string name = "") =>
        text is null ? null : Arguments.ReadText(text, name);

    /// <summary>Reads an array of C strings that ends with NULL. A NULL array counts as empty.</summary>
    public static List<string> ReadTextArray(byte** texts, int maxCount, string name)
    {
        var list = new List<string>();
        for (; texts is not null && *texts is not null; texts++)
        {
            Check(list.Count < maxCount, $"{name} has at most {maxCount} items, and ends with NULL");
            list.Add(Arguments.ReadText(*texts, name));
        }

        return list;
    }

    public static void Check(bool condition, string message)
    {
        if (!condition) throw new ErrnoException(Errno.EINVAL, message);
    }
}
