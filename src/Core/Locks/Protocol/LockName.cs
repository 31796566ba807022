using System.Text;
using System.Text.Unicode;

namespace Ocf.Locks;

/// <summary>Converts a binary lock name, such as an inode number, to a textual lock name (paper 4.5).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class LockName
{
    private const string Prefix = "base64:";

    /// <summary>
    /// Returns the text that stands for the bytes in every request and list. Bytes that are a valid name in UTF-8 stay
    /// that name, and all others are encoded as in <c>base64:AAEC</c>. Different bytes give different texts.
    /// </summary>
    /// <param name="bytes">1 to <see cref="LockLimits.BinaryName"/> bytes of any kind.</param>
    public static string Of(ReadOnlySpan<byte> bytes)
    {
        ArgumentOutOfRangeException.ThrowIfZero(bytes.Length);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(bytes.Length, LockLimits.BinaryName);
        // The empty text is no valid name, so bytes that are not UTF-8 are encoded below.
        var text = Utf8.IsValid(bytes) ? Encoding.UTF8.GetString(bytes) : "";

        // A name that itself begins with the prefix is encoded too, or it could equal the encoding of other bytes.
        return LockKey.IsValidName(text, LockLimits.Name) && !text.StartsWith(Prefix, StringComparison.Ordinal)
            ? text
            : Prefix + Convert.ToBase64String(bytes);
    }
}
