using System.Text.Json;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>Removes secrets from cluster files, and then those same secrets from other texts.</summary>
internal sealed class Redactor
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
        return Secrets.Mask(text, Hidden);
    }

    /// <summary>Remembers the secrets of a parameter, and returns whether its value may be shown.</summary>
    private bool Inspect(string name, string value)
    {
        foreach (var secret in Secrets.Within(value)) Remember(secret);
        if (ParameterName.IsFromFile(name)) RememberFile(value);
        if (Secrets.IsSuspect(name) && value is not ("true" or "false")) Remember(value);
        return Secrets.IsHarmless(name, value);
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
}
