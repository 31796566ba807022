using System.Text.Json;
using System.Text.RegularExpressions;
using Ocf.Real;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>Removes secrets from cluster files, and then those same secrets from other texts.</summary>
internal sealed partial class Redactor
{
    public const string Hidden = "(hidden)";

    private readonly HashSet<string> _secrets = [];

    /// <summary>
    /// Any parameter may hold a secret, so only values of a harmless form stay. Comments go too. Null if the text is no
    /// YAML mapping.
    /// </summary>
    public string? RedactClusterFile(string text) =>
        ClusterList.WithParameters(text, (name, value) => Inspect(name, value) ? value : Hidden);

    public string RedactText(string text)
    {
        foreach (var secret in _secrets.OrderByDescending(each => each.Length))
            text = text.Replace(secret, Hidden, StringComparison.Ordinal);
        return ParameterMask.Embedded().Replace(text, $"${{before}}{Hidden}");
    }

    /// <summary>Remembers the secrets of a parameter, and returns whether its value may be shown.</summary>
    private bool Inspect(string name, string value)
    {
        foreach (Match found in ParameterMask.Embedded().Matches(value))
            Remember(found.Groups["secret"].Value.Trim('\'', '"'));
        if (ParameterName.IsFromFile(name)) RememberFile(value);
        if (!ParameterName.MayBeSecret(name)) return Harmless().IsMatch(value);
        if (value is not ("true" or "false")) Remember(value);
        return false;
    }

    private void RememberFile(string path)
    {
        try
        {
            Remember(ParameterFiles.Read(path));
        }
        catch (IOException)
        {
            // The node has removed this secret from the output of its agents.
        }
    }

    /// <summary>Also as JSON and as the fields of events spell it.</summary>
    private void Remember(string secret)
    {
        var lines = secret.Split('\n', StringSplitOptions.TrimEntries);
        foreach (var line in lines.Where(each => each.Length >= ResolvedParameters.MinRedacted))
            _secrets.UnionWith(
            [
                line, line.Replace('"', '\''), JsonEncodedText.Encode(line).Value,
                JsonEncodedText.Encode(line, JsonText.Options.Encoder).Value,
            ]);
    }

    /// <summary>A short number or duration, a flag, an IPv4 address or a path.</summary>
    [GeneratedRegex(@"^(\d{1,5}[a-z]{0,2}|true|false|yes|no|on|off|\d+(\.\d+){3}(/\d+)?|(/[\w.:-]+)+/?)\z")]
    public static partial Regex Harmless();
}
