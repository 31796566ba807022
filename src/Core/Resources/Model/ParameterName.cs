namespace Ocf.Resources;

/// <summary>What the name of an agent's parameter says about its value.</summary>
public static class ParameterName
{
    /// <summary>With <c>password@file: PATH</c> the agent gets the content of that file as <c>password</c>.</summary>
    public const string FileSuffix = "@file";

    /// <summary>Stands in place of a secret.</summary>
    public const string Redacted = "(a secret)";

    private static readonly string[] Suspects = ["pass", "pwd", "secret", "key", "token", "community", "credential"];

    private static readonly string[] Passwords =
        ["password", "passwd", "passphrase", "_pass", "secret", "secret_key", "api_key", "token", "community"];

    public static bool IsFromFile(string name) => name.EndsWith(FileSuffix, StringComparison.Ordinal);

    /// <summary>The name that the agent knows.</summary>
    public static string ForAgent(string name) => IsFromFile(name) ? name[..^FileSuffix.Length] : name;

    /// <summary>A wide guess, for hiding a value.</summary>
    public static bool MayBeSecret(string name) =>
        !IsFromFile(name) && Array.Exists(Suspects, word => name.Contains(word, StringComparison.OrdinalIgnoreCase));

    /// <summary>A narrow guess, for a warning: <c>password_script</c> and <c>keyfile</c> name files.</summary>
    public static bool IsPassword(string name) =>
        Array.Exists(Passwords, word => name.Replace('-', '_').EndsWith(word, StringComparison.OrdinalIgnoreCase));
}
