using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Classifies the parameters of an agent by their names: whether the value comes from a file, and whether it is secret.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ParameterName
{
    /// <summary>With <c>password@file: PATH</c> the agent gets the content of that file as <c>password</c>.</summary>
    public const string FileSuffix = Secrets.FileSuffix;

    /// <summary>Stands in place of a secret.</summary>
    public const string Redacted = Secrets.MaskText;

    public static bool IsFromFile(string name) => name.EndsWith(FileSuffix, StringComparison.Ordinal);

    /// <summary>Returns the name as the agent receives it, without <see cref="FileSuffix"/>.</summary>
    public static string ForAgent(string name) => IsFromFile(name) ? name[..^FileSuffix.Length] : name;

    /// <summary>Whether a POSIX shell accepts the name for a variable.</summary>
    internal static bool IsShellVariable(ReadOnlySpan<char> name)
    {
        foreach (var character in name)
            if (!char.IsAsciiLetterOrDigit(character) && character != '_')
                return false;
        var startsWithNonDigit = name is [not (>= '0' and <= '9'), ..];
        return startsWithNonDigit;
    }

    /// <inheritdoc cref="Secrets.IsSuspectName"/>
    public static bool MayBeSecret(string name) => Secrets.IsSuspectName(name);

    /// <inheritdoc cref="Secrets.IsPasswordName"/>
    public static bool IsPassword(string name) => Secrets.IsPasswordName(name);
}
