using System.Security.Cryptography;
using System.Text;

namespace Ocf.Pacemaker;

/// <summary>The checksum that Pacemaker records of the parameters with which an operation ran.</summary>
internal static class ParameterDigest
{
    public static string Compute(IReadOnlyList<KeyValuePair<string, string>> parameters)
    {
        var text = new StringBuilder(" <parameters");
        foreach (var (name, value) in parameters.OrderBy(pair => pair.Key, StringComparer.Ordinal))
            text.Append(' ').Append(name).Append("=\"").Append(Escape(value)).Append('"');
        text.Append("/>\n");
        return Convert.ToHexStringLower(MD5.HashData(Encoding.UTF8.GetBytes(text.ToString())));
    }

    /// <summary>
    /// Escapes a value as Pacemaker does. An XML writer cannot be used, because parameter names need not be valid XML
    /// names.
    /// </summary>
    private static string Escape(string value) => value
        .Replace("&", "&amp;", StringComparison.Ordinal).Replace("<", "&lt;", StringComparison.Ordinal)
        .Replace(">", "&gt;", StringComparison.Ordinal).Replace("\"", "&quot;", StringComparison.Ordinal);
}
