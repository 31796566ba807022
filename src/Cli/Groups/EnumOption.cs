using System.CommandLine;

namespace Ocf.Cli;

/// <summary>An option whose words are the values of an enumeration, in lower case. The first is the default.</summary>
internal static class EnumOption
{
    public static Option<string> Create<T>(string name, string description)
        where T : struct, Enum
    {
        string[] words = [.. Enum.GetNames<T>().Select(word => word.ToLowerInvariant())];
        var option = new Option<string>(name) { Description = description, DefaultValueFactory = _ => words[0] };
        return option.AcceptOnlyFromAmong(words);
    }

    public static T GetEnumValue<T>(this ParseResult parsed, Option<string> option)
        where T : struct, Enum => Enum.Parse<T>(parsed.GetRequiredValue(option), ignoreCase: true);
}
