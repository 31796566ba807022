using System.CommandLine;
using System.CommandLine.Parsing;
using Ocf.Kernel;

namespace Ocf.Cli;

/// <summary>
/// A command line for the audit trail. That cannot be erased, and any parameter of an agent may hold a secret, so
/// only values of a harmless form stay, besides those of Ocf's own options.
/// </summary>
internal static class AuditedWords
{
    private const int MaxLength = 240;

    public static string Of(ParseResult parsed)
    {
        var words = new List<string>();
        var isOwn = parsed.Tokens is [{ Value: "property" or "constraint" or "quorum" or "node" or "cluster" }, ..];
        var settings = parsed.CommandResult.Children.OfType<ArgumentResult>()
            .Where(each => each.Argument.Arity.MaximumNumberOfValues > 1).SelectMany(each => each.Tokens).ToList();
        for (var i = 0; i < parsed.Tokens.Count; i++)
        {
            var token = parsed.Tokens[i];
            isOwn |= token.Value is "op" or "meta" or "clone" or "promotable"
                && (token.Type == TokenType.Command || settings.Exists(each => ReferenceEquals(each, token)));
            // The node names itself, and says whether a change is forced.
            if (token.Value == "--socket") i++;
            else if (token.Value != "--force") words.Add(Redact(token.Value, isOwn));
        }

        var line = string.Join(' ', words);
        return line.Length <= MaxLength ? line : $"{string.Concat(line[..MaxLength].EnumerateRunes())}...";
    }

    private static string Redact(string word, bool isOwn)
    {
        if (word.Split('=', 2) is not [var name, not "" and var value]) return word;
        var isShown = isOwn && !name.Contains("exec", StringComparison.Ordinal)
            ? !Secrets.IsSecret(name, value)
            : Secrets.IsHarmless(name, value);
        return isShown ? word : $"{name}={Redactor.Hidden}";
    }
}
