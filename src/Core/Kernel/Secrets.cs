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
    public const string MaskText = "(a secret)";

    /// <summary>A parameter whose name has this suffix gives the file that contains its value.</summary>
    public const string FileSuffix = "@file";

    // A name that contains one of these anywhere may denote a secret.
    private static readonly string[] SuspectWords =
        ["pass", "pwd", "secret", "key", "token", "community", "credential"];

    // A name that ends with one of these denotes a password.
    private static readonly string[] PasswordSuffixes =
        ["password", "passwd", "passphrase", "_pass", "secret", "secret_key", "api_key", "token", "community"];

    // Further endings, which count only for a name inside a text, such as an option on a command line.
    private static readonly string[] AbbreviatedPasswordSuffixes = ["pass", "pwd", "apikey"];

    /// <summary>Whether the name may denote a secret. This is a broad guess, used to hide a value.</summary>
    public static bool IsSuspectName(string name) => !name.EndsWith(FileSuffix, StringComparison.Ordinal)
        && Array.Exists(SuspectWords, word => name.Contains(word, StringComparison.OrdinalIgnoreCase));

    /// <summary>
    /// Whether the name denotes a password. This is a narrow guess, used for a warning: <c>password_script</c> and
    /// <c>keyfile</c> name files.
    /// </summary>
    public static bool IsPasswordName(string name) => EndsWithAny(name.Replace('-', '_'), PasswordSuffixes);

    /// <summary>Whether the parameter's name suggests a secret, or its value contains a password.</summary>
    public static bool IsSecret(string name, string value) => IsSuspectName(name) || ExtractPasswords(value).Any();

    /// <summary>
    /// Whether anybody may see the value: it is a flag, an absolute path, an IPv4 address (with or without a prefix
    /// length) or a short number or duration, and the parameter's name does not suggest a secret.
    /// </summary>
    public static bool IsHarmless(string name, string value)
    {
        if (IsSuspectName(name)) return false;
        return value.Split('/') switch
        {
            ["true" or "false" or "yes" or "no" or "on" or "off"] => true,
            // An absolute path has an empty part before its first slash.
            ["", var first, .. var rest] => first != "" && rest.Prepend(first).All(IsFileName),
            [var address, var prefixLength] => IsIPv4Address(address) && IsNumber(prefixLength),
            [var word] => IsIPv4Address(word) || IsShortQuantity(word),
            _ => false,
        };
    }

    /// <summary>The passwords in a connection string, a command line or a URL, without their quotes.</summary>
    public static IEnumerable<string> ExtractPasswords(string text) =>
        FindPasswordRanges(text).Select(each => text[each].Trim('\'', '"', '\\')).Where(each => each != "");

    /// <summary>Returns the text with each password replaced by the mask.</summary>
    public static string Mask(string text, string mask = MaskText)
    {
        var masked = new StringBuilder();
        var copiedUpTo = 0;
        foreach (var secret in FindPasswordRanges(text))
        {
            masked.Append(text[copiedUpTo..secret.Start]).Append(mask);
            copiedUpTo = secret.End.Value;
        }

        return copiedUpTo == 0 ? text : masked.Append(text[copiedUpTo..]).ToString();
    }

    /// <summary>
    /// Scans the text word by word, and yields the range of each password that follows a URL scheme or a name such as
    /// <c>password</c>.
    /// </summary>
    private static IEnumerable<Range> FindPasswordRanges(string text)
    {
        for (var position = 0; position < text.Length; position++)
        {
            if (!IsNameCharacter(text[position])) continue;
            var start = position;
            while (position < text.Length && IsNameCharacter(text[position])) position++;
            var found = FindUrlPassword(text, position) ?? FindNamedPassword(text, text[start..position], position);
            if (found is not { } secret) continue;
            yield return secret;

            // Continue right after the password; the loop adds one.
            position = secret.End.Value - 1;
        }
    }

    /// <summary>
    /// Finds the password in a URL such as <c>postgres://user:password@host</c>. The scheme ends at
    /// <paramref name="position"/>.
    /// </summary>
    private static Range? FindUrlPassword(string text, int position)
    {
        if (!text.AsSpan(position).StartsWith("://")) return null;
        var start = position + "://".Length;
        var authority = text.AsSpan(start..FindEnd(text, start, " \t\n\""));

        // The password runs from the colon after the user's name to the last '@', and may itself contain either. If a
        // slash comes before any colon, the URL has no password.
        var colon = authority.IndexOfAny(':', '/');
        var atSign = authority.LastIndexOf('@');
        var hasPassword = colon >= 0 && authority[colon] == ':' && colon + 1 < atSign;
        return hasPassword ? (start + colon + 1)..(start + atSign) : null;
    }

    /// <summary>
    /// Finds the password after a name, as in <c>password=x</c>, <c>password = 'x y'</c> and <c>--password x</c>. The
    /// name ends at <paramref name="position"/>.
    /// </summary>
    private static Range? FindNamedPassword(string text, string name, int position)
    {
        if (!IsPasswordName(name) && !EndsWithAny(name, AbbreviatedPasswordSuffixes)) return null;
        var rest = text.AsSpan(position);

        // The length of the separator between the name and its value; zero if no value follows.
        var separatorLength = rest switch
        {
            [' ', '=', ' ', ..] => 3,
            [' ', '=', ..] or ['=', ' ', ..] => 2,
            ['=', ..] => 1,
            [' ', ..] when name.StartsWith('-') => rest.Length - rest.TrimStart(' ').Length,
            _ => 0,
        };
        var start = position + separatorLength;
        var value = text.AsSpan(start);
        // A text may be masked twice. Skip an existing mask, which contains a space.
        if (separatorLength == 0 || value.StartsWith(MaskText)) return null;

        // The offset of the opening quote in the value: 1 if a backslash escapes it, and -1 if there is none.
        var quoteOffset = value switch { ['\\', '"', ..] => 1, ['\'' or '"', ..] => 0, _ => -1 };

        // A quoted value ends with its closing quote. Without one, it ends before white space, a double quote or a
        // backslash.
        var isQuoted = quoteOffset >= 0;
        var contentStart = isQuoted ? start + quoteOffset + 1 : start;
        var closingQuote = isQuoted ? text.IndexOf(value[quoteOffset], contentStart) : -1;
        var end = closingQuote >= 0 ? closingQuote + 1 : FindEnd(text, contentStart, " \t\r\n\"\\");
        return end > start ? start..end : null;
    }

    /// <summary>Returns the index of the first stop character from the start on, or else the text's length.</summary>
    private static int FindEnd(string text, int start, string stopCharacters)
    {
        var length = text.AsSpan(start).IndexOfAny(stopCharacters);
        return length >= 0 ? start + length : text.Length;
    }

    private static bool EndsWithAny(string name, string[] endings) =>
        Array.Exists(endings, ending => name.EndsWith(ending, StringComparison.OrdinalIgnoreCase));

    private static bool IsNameCharacter(char letter) => char.IsAsciiLetterOrDigit(letter) || letter is '_' or '-';

    private static bool IsFileName(string text) =>
        text.All(character => IsNameCharacter(character) || character is '.' or ':');

    private static bool IsNumber(string text) => text != "" && text.All(char.IsAsciiDigit);

    private static bool IsIPv4Address(string text) => text.Split('.') is { Length: 4 } parts && parts.All(IsNumber);

    /// <summary>
    /// Whether the text is a number of up to five digits, with a unit of up to two letters, such as <c>500ms</c>.
    /// </summary>
    private static bool IsShortQuantity(string text)
    {
        var digits = text.TakeWhile(char.IsAsciiDigit).Count();
        return digits is > 0 and <= 5 && text.Length <= digits + 2 && text.Skip(digits).All(char.IsAsciiLetterLower);
    }
}
