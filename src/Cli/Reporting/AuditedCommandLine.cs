using System.CommandLine;
using System.CommandLine.Parsing;
using Ocf.Kernel;

namespace Ocf.Cli;

/// <summary>
/// Formats a command line for the audit trail. The trail cannot be erased, and any agent parameter may hold a secret,
/// so values are hidden unless they have a harmless form or belong to Ocf's own options.
/// </summary>
internal static class AuditedCommandLine
{
    private const int MaxLength = 240;

    public static string Format(ParseResult parsed)
    {
        var words = new List<string>();
        // These commands set only Ocf's own options, and never the parameters of an agent.
        var areSettingsOcfOptions =
            parsed.Tokens is [{ Value: "property" or "constraint" or "quorum" or "node" or "cluster" }, ..];
        // The words of arguments that accept several values, such as a resource's list of NAME=VALUE settings.
        var settingTokens = parsed.CommandResult.Children.OfType<ArgumentResult>()
            .Where(each => each.Argument.Arity.MaximumNumberOfValues > 1).SelectMany(each => each.Tokens).ToList();
        for (var i = 0; i < parsed.Tokens.Count; i++)
        {
            var token = parsed.Tokens[i];
            // After one of these keywords, the remaining settings are Ocf's own too. The word is a keyword only as a
            // subcommand or within the list of settings, and not, for example, as the id of a resource.
            if (token.Value is "op" or "meta" or "clone" or "promotable")
                areSettingsOcfOptions |=
                    token.Type == TokenType.Command || settingTokens.Exists(each => ReferenceEquals(each, token));
            // Omit --socket and --force: the node itself records its name and whether the change was forced.
            if (token.Value == "--socket") i++;
            else if (token.Value != "--force") words.Add(Redact(token.Value, areSettingsOcfOptions));
        }

        var line = string.Join(' ', words);
        if (line.Length <= MaxLength) return line;
        // Enumerating the runes replaces half of a surrogate pair, which the cut may leave, with a valid character.
        return $"{string.Concat(line[..MaxLength].EnumerateRunes())}...";
    }

    /// <summary>Hides the value of a <c>NAME=VALUE</c> word if it may be a secret. Other words are unchanged.</summary>
    private static string Redact(string word, bool isOcfOption)
    {
        if (word.Split('=', 2) is not [var name, not "" and var value]) return word;
        // Ocf's own options are shown unless they look secret. The exception is an "exec" option, whose value is a
        // command line. It is treated like an agent's parameter, which is shown only if it is known to be harmless.
        var isShownByDefault = isOcfOption && !name.Contains("exec", StringComparison.Ordinal);
        var isShown = isShownByDefault ? !Secrets.IsSecret(name, value) : Secrets.IsHarmless(name, value);
        return isShown ? word : $"{name}={Redactor.Hidden}";
    }
}
