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
    /// Returns the cluster file without its comments and secrets, or null if the text is not a YAML mapping. Any
    /// parameter may hold a secret, so only values of a harmless form are kept.
    /// </summary>
    public string? RedactClusterFile(string text) =>
        ClusterList.WithParameters(
            text, (name, value) => RememberSecretsAndCheckHarmless(name, value) ? value : Hidden);

    public string RedactText(string text)
    {
        // Replace longer secrets first, so that a secret that contains another is hidden as a whole.
        foreach (var secret in _secrets.OrderByDescending(each => each.Length))
            text = text.Replace(secret, Hidden, StringComparison.Ordinal);
        return Secrets.Mask(text, Hidden);
    }

    /// <summary>Remembers the secrets of a parameter, and returns whether its value may be shown.</summary>
    private bool RememberSecretsAndCheckHarmless(string name, string value)
    {
        foreach (var secret in Secrets.ExtractPasswords(value)) Remember(secret);
        if (ParameterName.IsFromFile(name)) RememberFile(value);
        if (Secrets.IsSuspectName(name) && value is not ("true" or "false")) Remember(value);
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
            // This user cannot read the file. That is harmless, because the node has already removed this secret from
            // the output of its agents.
        }
    }

    /// <summary>
    /// Adds each line of a secret to the texts to redact, together with its escaped forms in JSON and in event fields,
    /// where double quotes become single ones. Very short lines are skipped.
    /// </summary>
    private void Remember(string secret)
    {
        var lines = secret.Split('\n', StringSplitOptions.TrimEntries);
        foreach (var line in lines.Where(each => each.Length >= ResolvedParameters.MinRedactedLength))
            _secrets.UnionWith(
            [
                line, line.Replace('"', '\''), JsonEncodedText.Encode(line).Value,
                JsonEncodedText.Encode(line, JsonText.Options.Encoder).Value,
            ]);
    }
}
