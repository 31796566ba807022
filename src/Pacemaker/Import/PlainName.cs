using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>Converts a Pacemaker name to one that a cluster file accepts. A valid name is left unchanged.</summary>
internal static class PlainName
{
    /// <summary>
    /// How many characters of a shortened name are kept. This leaves room for a hash and an instance number.
    /// </summary>
    private const int KeptLength = 50;

    public static string Of(string name)
    {
        var plain = string.Concat(
            name.Select(each => char.IsAsciiLetterOrDigit(each) || each is '.' or '_' or '-' ? each : '-'));
        if (plain == "" || !char.IsAsciiLetterOrDigit(plain[0])) plain = "x" + plain;
        var isConstraintKeyword = plain is "with" or "then" or "if" or "needs";
        if (Names.CheckReferable(plain, what: "") is null && !isConstraintKeyword) return plain;
        // A hash of the whole name keeps shortened names apart.
        return $"{plain[..Math.Min(plain.Length, KeptLength)]}-{StableHash.Of(plain) & 0xffff:x4}";
    }

    /// <summary>Returns the reason why an import has changed this name, for use in a remark.</summary>
    public static string WhyChanged(string name) => Of(name) == name
        ? "a node or another resource has that name"
        : Names.CheckReferable(name, "name") ?? $"'{name}' is a keyword of constraints";
}
