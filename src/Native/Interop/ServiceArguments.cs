using System.Runtime.CompilerServices;
using System.Text;

namespace Ocf.Native;

/// <summary>Reads the kinds of argument that <c>ocf/service.h</c> describes.</summary>
internal static unsafe class ServiceArguments
{
    /// <summary>The length <c>OCF_TEXT</c>, which says that the data is a NUL-terminated string.</summary>
    private static readonly nuint TextLengthMarker = nuint.MaxValue;

    /// <summary>Reads a data argument as text if its length is <c>OCF_TEXT</c>, and otherwise as bytes.</summary>
    public static (string? Text, byte[]? Bytes) Data(
        byte* data, nuint length, [CallerArgumentExpression(nameof(data))] string name = "") =>
        length == TextLengthMarker
            ? (Arguments.Text(data, name), null)
            : (null, Arguments.Bytes(data, length, name).ToArray());

    /// <summary>
    /// Copies a data argument for a service that handles only bytes. With <c>OCF_TEXT</c>, copies the text without its
    /// NUL.
    /// </summary>
    public static byte[] Copy(
        void* data, nuint length, int limit, [CallerArgumentExpression(nameof(data))] string name = "")
    {
        if (length == TextLengthMarker) length = (nuint)Encoding.UTF8.GetByteCount(Arguments.Text((byte*)data, name));
        return length <= (nuint)limit
            ? Arguments.Bytes(data, length, name).ToArray()
            : throw new ErrnoException(Errno.EMSGSIZE, $"{name} has at most {limit} bytes, not {length}");
    }

    /// <summary>Copies a struct whose first field is its own size, after checking that the size is right.</summary>
    public static T Sized<T>(T* given, [CallerArgumentExpression(nameof(given))] string name = "") where T : unmanaged
    {
        Arguments.Require(given, name);
        Check(*(nuint*)given == (nuint)sizeof(T), $"set {name}->size to the struct's sizeof, which is {sizeof(T)}");
        return *given;
    }

    public static string? OptionalText(byte* text, [CallerArgumentExpression(nameof(text))] string name = "") =>
        text is null ? null : Arguments.Text(text, name);

    /// <summary>Reads an array of C strings that ends with NULL. A NULL array counts as empty.</summary>
    public static List<string> Texts(byte** texts, int most, string name)
    {
        var list = new List<string>();
        for (; texts is not null && *texts is not null; texts++)
        {
            Check(list.Count < most, $"{name} has at most {most} items, and ends with NULL");
            list.Add(Arguments.Text(*texts, name));
        }

        return list;
    }

    public static void Check(bool holds, string rule)
    {
        if (!holds) throw new ErrnoException(Errno.EINVAL, rule);
    }
}
