using System.Text;

namespace Ocf.Kernel;

/// <summary>Decides which agent parameters an output may show, and masks passwords in texts.</summary>
/// <remarks>
/// No rule recognises every secret: <c>-p hunter2</c> may be a port. So there are two audiences. Administrators can
/// read the configuration anyway, so only values that match <see cref="IsSecret"/> are kept off their screens and out
/// of their logs. Everybody else, such as a reader of the status or of a support archive, sees only values that match
/// <see cref="IsHarmless"/>.
/// </remarks>
internal static class Secrets
{
    /// <summary>The text that is shown in place of a secret.</summary>
    public const string Masked = "(a secret)";

    /// <summary>A parameter whose name has this suffix gives the file that contains its value.</summary>
    public const string FileSuffix = "@file";

    private static readonly string[] Suspects = ["pass", "pwd", "secret", "key", "token", "community", "credential"];

    private static readonly string[] Passwords =
        ["password", "passwd", "passphrase", "_pass", "secret", "secret_key", "api_key", "token", "community"];

    private static readonly string[] Abbreviations = ["pass", "pwd", "apikey"];

    /// <summary>Whether the name may denote a secret. This is a broad guess, used to hide a value.</summary>
    public static bool IsSuspect(string name) => !name.EndsWith(FileSuffix, StringComparison.Ordinal)
        && Array.Exists(Suspects, word => name.Contains(word, StringComparison.OrdinalIgnoreCase));

    /// <summary>
    /// Whether the name denotes a password. This is a narrow guess, used for a warning: <c>password_script</c> and
    /// <c>keyfile</c> name files.
    /// </summary>
    public static bool IsPassword(string name) => EndsWithAny(name.Replace('-', '_'), Passwords);

    /// <summary>Whether the parameter's name suggests a secret, or its value contains a password.</summary>
    public static bool IsSecret(string name, string value) => IsSuspect(name) || Within(value).Any();

    /// <summary>
    /// Whether anybody may see the value: it is a flag, an absolute path, an IPv4 address (with or without a prefix
    /// length) or a short number or duration, and the parameter's name does not suggest a secret.
    /// </summary>
    public static bool IsHarmless(string name, string value) => !IsSuspect(name) && value.Split('/') switch
    {
        ["true" or "false" or "yes" or "no" or "on" or "off"] => true,
        ["", var first, .. var rest] => first != "" && rest.Prepend(first).All(IsFileName),
        [var address, var length] => IsAddress(address) && IsNumber(length),
        [var word] => IsAddress(word) || IsAmount(word),
        _ => false,
    };

    /// <summary>The passwords in a connection string, a command line or a URL, without their quotes.</summary>
    public static IEnumerable<string> Within(string text) =>
        Find(text).Select(each => text[each].Trim('\'', '"', '\\')).Where(each => each != "");

    /// <summary>Returns the text with each password replaced by the mask.</summary>
    public static string Mask(string text, string mask = Masked)
    {
        var masked = new StringBuilder();
        var end = 0;
        foreach (var secret in Find(text))
        {
            masked.Append(text[end..secret.Start]).Append(mask);
            end = secret.End.Value;
        }

        return end == 0 ? text : masked.Append(text[end..]).ToString();
    }

    /// <summary>
    /// Scans the text word by word, and yields the range of each password that follows a URL scheme or a name such as
    /// <c>password</c>.
    /// </summary>
    private static IEnumerable<Range> Find(string text)
    {
        for (var at = 0; at < text.Length; at++)
        {
            if (!IsInName(text[at])) continue;
            var start = at;
            while (at < text.Length && IsInName(text[at])) at++;
            var found = AfterScheme(text, at) ?? AfterName(text, text[start..at], at);
            if (found is not { } secret) continue;
            yield return secret;
            at = secret.End.Value - 1;
        }
    }

    /// <summary>
    /// Finds the password in a URL such as <c>postgres://user:password@host</c>, whose scheme ends at the index.
    /// </summary>
    private static Range? AfterScheme(string text, int at)
    {
        if (!text.AsSpan(at).StartsWith("://")) return null;
        var start = at + "://".Length;
        var authority = text.AsSpan(start..EndOf(text, start, " \t\n\""));
        var colon = authority.IndexOfAny(':', '/');
        var host = authority.LastIndexOf('@');
        var hasPassword = colon >= 0 && authority[colon] == ':' && colon + 1 < host;
        return hasPassword ? (start + colon + 1)..(start + host) : null;
    }

    /// <summary>
    /// Finds the password after a name that ends at the index, as in <c>password=x</c>, <c>password = 'x y'</c> and
    /// <c>--password x</c>.
    /// </summary>
    private static Range? AfterName(string text, string name, int at)
    {
        if (!IsPassword(name) && !EndsWithAny(name, Abbreviations)) return null;
        var rest = text.AsSpan(at);

        // The length of the separator between the name and its value; zero if no value follows.
        var gap = rest switch
        {
            [' ', '=', ' ', ..] => 3,
            [' ', '=', ..] or ['=', ' ', ..] => 2,
            ['=', ..] => 1,
            [' ', ..] when name.StartsWith('-') => rest.Length - rest.TrimStart(' ').Length,
            _ => 0,
        };
        var start = at + gap;
        var value = text.AsSpan(start);
        // A text may be masked twice. Skip an existing mask, which contains a space.
        if (gap == 0 || value.StartsWith(Masked)) return null;

        // The offset of the opening quote in the value: 1 if a backslash escapes it, and -1 if there is none.
        var quote = value switch { ['\\', '"', ..] => 1, ['\'' or '"', ..] => 0, _ => -1 };
        var closing = quote < 0 ? -1 : text.IndexOf(value[quote], start + quote + 1);
        var end = closing >= 0 ? closing + 1 : EndOf(text, start + quote + 1, " \t\r\n\"\\");
        return end > start ? start..end : null;
    }

    /// <summary>Returns the index of the first stop character from the start on, or else the text's length.</summary>
    private static int EndOf(string text, int start, string stops)
    {
        var length = text.AsSpan(start).IndexOfAny(stops);
        return length >= 0 ? start + length : text.Length;
    }

    private static bool EndsWithAny(string name, string[] endings) =>
        Array.Exists(endings, ending => name.EndsWith(ending, StringComparison.OrdinalIgnoreCase));

    private static bool IsInName(char letter) => char.IsAsciiLetterOrDigit(letter) || letter is '_' or '-';

    private static bool IsFileName(string text) => text.All(each => IsInName(each) || each is '.' or ':');

    private static bool IsNumber(string text) => text != "" && text.All(char.IsAsciiDigit);

    private static bool IsAddress(string text) => text.Split('.') is { Length: 4 } parts && parts.All(IsNumber);

    /// <summary>
    /// Whether the text is a number of up to five digits, with a unit of up to two letters, such as <c>500ms</c>.
    /// </summary>
    private static bool IsAmount(string text)
    {
        var digits = text.TakeWhile(char.IsAsciiDigit).Count();
        return digits is > 0 and <= 5 && text.Length <= digits + 2 && text.Skip(digits).All(char.IsAsciiLetterLower);
    }
}
