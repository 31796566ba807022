namespace Ocf.Generator;

/// <summary>Converts C# names to their spelling in reports.</summary>
internal static class NameCasing
{
    /// <summary><c>MemberReport</c> is "member report".</summary>
    public static string ToLowerCaseWords(string name) =>
        string.Concat(name.Select((letter, index) =>
            (char.IsUpper(letter) && index > 0 ? " " : "") + char.ToLowerInvariant(letter)));
}
