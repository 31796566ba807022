using System.Text;
using System.Text.Unicode;

namespace Ocf.Locks;

/// <summary>Names of locks that are bytes, such as the number of an inode (paper 4.5).</summary>
public static class LockName
{
    private const string Prefix = "base64:";

    /// <summary>
    /// The text that stands for these bytes in every request and list. Bytes that are a name in UTF-8 are that name,
    /// and all others are spelled <c>base64:AAEC</c>. Different bytes have different texts.
    /// </summary>
    /// <param name="bytes">1 to <see cref="LockLimits.BinaryName"/> bytes of any kind.</param>
    public static string Of(ReadOnlySpan<byte> bytes)
    {
        ArgumentOutOfRangeException.ThrowIfZero(bytes.Length);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(bytes.Length, LockLimits.BinaryName);
        var text = Utf8.IsValid(bytes) ? Encoding.UTF8.GetString(bytes) : "";
        return LockKey.IsName(text, LockLimits.Name) && !text.StartsWith(Prefix, StringComparison.Ordinal)
            ? text
            : Prefix + Convert.ToBase64String(bytes);
    }
}
