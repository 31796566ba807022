using System.Text;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Removes the values of parameters from an agent's message. The message becomes part of the status, whose readers,
/// such as the monitor, may not read the configuration. Values that they may see, such as paths, stay.
/// </summary>
internal static class ParameterMask
{
    /// <summary>A message of this length may have been cut in the middle of a value.</summary>
    private const int MinTruncatedLength = 300;

    private const int MaxLength = 400;

    /// <summary>Returns the message with each value replaced by its mask, and cut short if it is very long.</summary>
    public static string Apply(string message, IReadOnlyList<KeyValuePair<string, string>> parameters)
    {
        if (message == "") return "";
        var values = parameters.SelectMany(each => GetValuesToMask(each.Key, each.Value))
            .OrderByDescending(each => each.Text.Length).ToList();
        var masked = new StringBuilder();
        // The end of the text that the masks so far stand for. Values may overlap, so each position is still searched
        // inside a match: a value that starts there and ends later extends the hidden text, without a second mask.
        var hiddenUntil = 0;
        for (var position = 0; position < message.Length && masked.Length < MaxLength; position++)
        {
            var found = values.Find(each => each.MatchesAt(message, position));
            if (position >= hiddenUntil) masked.Append(found?.Mask ?? $"{message[position]}");
            if (found is not null) hiddenUntil = Math.Max(hiddenUntil, position + found.Text.Length);
        }

        return masked.ToString();
    }

    /// <summary>Returns the texts to hide for one parameter, each with the mask that replaces it.</summary>
    private static IEnumerable<Value> GetValuesToMask(string name, string value)
    {
        // Options that begin with pcmk_ are Pacemaker's settings for a fence device, and not the agent's own.
        var mayBeShown = value is "true" or "false"
            || name.StartsWith("pcmk_", StringComparison.Ordinal)
            || Secrets.IsHarmless(name, value);
        if (mayBeShown) yield break;
        // Normalise the value like the message, which has had its control characters removed.
        value = PlainText.Clean(value).Replace('\t', ' ');
        // A secret is masked as redacted, and any other value by the name of its parameter, as in $ip. A short value
        // would match unrelated text, so it is masked only if it is a password.
        foreach (var line in value.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
            if (line.Length >= ResolvedParameters.MinRedactedLength || ParameterName.IsPassword(name))
                yield return new(line, ParameterName.MayBeSecret(name) ? ParameterName.Redacted : $"${name}");
        // An agent may also print only a password that is embedded in the value.
        foreach (var secret in Secrets.ExtractPasswords(value)) yield return new(secret, ParameterName.Redacted);
    }

    /// <summary>A text to hide, and the mask that replaces it.</summary>
    private sealed record Value(string Text, string Mask)
    {
        /// <summary>
        /// Returns whether the value occurs at that position. Only a long secret matches inside a word, so the value
        /// <c>data</c> does not match in "database".
        /// </summary>
        public bool MatchesAt(string message, int position)
        {
            var rest = message.AsSpan(position);
            // At the end of a message that may have been truncated, the beginning of the value counts as a match.
            if (!rest.StartsWith(Text)) return message.Length >= MinTruncatedLength && Text.AsSpan().StartsWith(rest);
            var isLongSecret = Mask == ParameterName.Redacted && Text.Length >= ResolvedParameters.MinRedactedLength;
            return isLongSecret
                || (IsWordBoundary(message, position) && IsWordBoundary(message, position + Text.Length));
        }

        private static bool IsWordBoundary(string text, int position) =>
            position == 0 || position == text.Length || !char.IsLetterOrDigit(text[position - 1])
                || !char.IsLetterOrDigit(text[position]);
    }
}
