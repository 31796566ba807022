using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>What the name of an agent's parameter says about its value.</summary>
public static class ParameterName
{
    /// <summary>With <c>password@file: PATH</c> the agent gets the content of that file as <c>password</c>.</summary>
    public const string FileSuffix = Secrets.FileSuffix;

    /// <summary>Stands in place of a secret.</summary>
    public const string Redacted = Secrets.Masked;

    public static bool IsFromFile(string name) => name.EndsWith(FileSuffix, StringComparison.Ordinal);

    /// <summary>The name that the agent knows.</summary>
    public static string ForAgent(string name) => IsFromFile(name) ? name[..^FileSuffix.Length] : name;

    /// <summary>Whether a POSIX shell accepts the name for a variable.</summary>
    internal static bool IsShellVariable(ReadOnlySpan<char> name)
    {
        foreach (var each in name)
            if (!char.IsAsciiLetterOrDigit(each) && each != '_')
                return false;
        return name is [not (>= '0' and <= '9'), ..];
    }

    /// <inheritdoc cref="Secrets.IsSuspect"/>
    public static bool MayBeSecret(string name) => Secrets.IsSuspect(name);

    /// <inheritdoc cref="Secrets.IsPassword"/>
    public static bool IsPassword(string name) => Secrets.IsPassword(name);
}
