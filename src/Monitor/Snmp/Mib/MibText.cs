using System.Security.Cryptography;
using System.Text;

namespace Ocf.Monitor;

/// <summary>Encodes values in OCF-MIB's textual conventions <c>OcfText</c> and <c>OcfKey</c>.</summary>
internal static class MibText
{
    public const int MaxTextBytes = 1000;

    /// <summary>An OID has at most 128 parts, and some indices have two keys.</summary>
    public const int MaxKeyBytes = 48;

    /// <summary>
    /// Encodes and truncates a text. Control characters become spaces, because trap handlers read one variable per
    /// line.
    /// </summary>
    public static byte[] Encode(string text)
    {
        if (text.Any(char.IsControl)) text = string.Concat(text.Select(each => char.IsControl(each) ? ' ' : each));
        var bytes = Encoding.UTF8.GetBytes(text);
        return bytes.Length <= MaxTextBytes ? bytes : Truncate(bytes, MaxTextBytes, "...");
    }

    /// <summary>
    /// Returns the table index for a name. It depends only on the name, so it is the same on every node and after every
    /// change.
    /// </summary>
    public static uint[] EncodeKey(string name)
    {
        var bytes = Encoding.UTF8.GetBytes(name);
        // A long name is truncated, and ends with part of its hash so that it stays unique.
        if (bytes.Length > MaxKeyBytes)
            bytes = Truncate(bytes, MaxKeyBytes, $"~{Convert.ToHexStringLower(SHA256.HashData(bytes), 0, 8)}");
        return [(uint)bytes.Length, .. bytes];
    }

    private static byte[] Truncate(byte[] utf8, int limit, string suffix)
    {
        var end = limit - suffix.Length;
        // Step back over UTF-8 continuation bytes (10xxxxxx), so that no character is cut in half.
        while ((utf8[end] & 0xc0) == 0x80) end--;
        return [.. utf8.AsSpan(0, end), .. Encoding.ASCII.GetBytes(suffix)];
    }
}
