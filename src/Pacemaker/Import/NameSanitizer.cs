using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>Converts a Pacemaker name to one that a cluster file accepts. A valid name is left unchanged.</summary>
internal static class NameSanitizer
{
    /// <summary>
    /// How many characters of a shortened name are kept. This leaves room for a hash and an instance number.
    /// </summary>
    private const int MaxPrefixLength = 50;

    public static string Sanitize(string name)
    {
        var sanitized = string.Concat(
            name.Select(each => char.IsAsciiLetterOrDigit(each) || each is '.' or '_' or '-' ? each : '-'));
        if (sanitized == "" || !char.IsAsciiLetterOrDigit(sanitized[0])) sanitized = "x" + sanitized;
        var isConstraintKeyword = sanitized is "with" or "then" or "if" or "needs";
        var isAccepted = Names.CheckReferable(sanitized, kindOfName: "") is null && !isConstraintKeyword;
        if (isAccepted) return sanitized;

        // The name is still not accepted, for example because it is too long or a keyword. Shorten it, and append four
        // hex digits of a hash of the whole name, which keep shortened names apart.
        return $"{sanitized[..Math.Min(sanitized.Length, MaxPrefixLength)]}-{StableHash.Of(sanitized) & 0xffff:x4}";
    }

    /// <summary>Returns the reason why an import has changed this name, for use in a remark.</summary>
    public static string ExplainChange(string name) => Sanitize(name) == name
        ? "a node or another resource has that name"
        : Names.CheckReferable(name, "name") ?? $"'{name}' is a keyword of constraints";
}
