using System.Text;
using System.Text.Unicode;

namespace Ocf.Groups;

/// <summary>Encodes binary group names, such as those of Corosync's CPG, as text (paper 4.3.1).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class GroupName
{
    /// <summary>
    /// The maximum length of an encoded name, in bytes: enough for the prefix and 128 bytes in Base64.
    /// </summary>
    public const int MaxText = 179;

    private const string Prefix = "base64:";

    /// <summary>
    /// Returns the text that stands for these bytes in every request and list. Valid UTF-8 without control characters
    /// is used as it is. All other bytes are encoded like <c>base64:AAEC</c>. Different bytes always have different
    /// texts.
    /// </summary>
    /// <param name="bytes">1 to 128 bytes of any kind.</param>
    public static string Of(ReadOnlySpan<byte> bytes)
    {
        ArgumentOutOfRangeException.ThrowIfZero(bytes.Length);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(bytes.Length, GroupItem.MaxName);
        var text = Encoding.UTF8.GetString(bytes);
        var isUsableAsText =
            Utf8.IsValid(bytes) && !text.Any(char.IsControl) && !text.StartsWith(Prefix, StringComparison.Ordinal);
        return isUsableAsText ? text : Prefix + Convert.ToBase64String(bytes);
    }
}
