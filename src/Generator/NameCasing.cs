namespace Ocf.Generator;

/// <summary>Converts C# names to their spelling in reports and in <c>ocf.proto</c>.</summary>
internal static class NameCasing
{
    /// <summary><c>MemberReport</c> is "member report".</summary>
    public static string ToLowerCaseWords(string name) => SeparateWords(name, " ");

    /// <summary><c>LastSeen</c> is <c>last_seen</c>.</summary>
    public static string ToSnakeCase(string name) => SeparateWords(name, "_");

    private static string SeparateWords(string name, string separator) =>
        string.Concat(name.Select((letter, index) =>
            (char.IsUpper(letter) && index > 0 ? separator : "") + char.ToLowerInvariant(letter)));
}
