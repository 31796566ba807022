using System.CommandLine;

namespace Ocf.Cli;

/// <summary>
/// Creates options that take a whole number within bounds, so that all commands reject other values with the same
/// message.
/// </summary>
internal static class NumberOption
{
    /// <summary>Creates an option with a default. <paramref name="unit"/> is its placeholder in the help.</summary>
    public static Option<int> Create(
        string name, string unit, string description, int defaultValue, int least = 1, int most = int.MaxValue)
    {
        var option = new Option<int>(name) { Description = description, DefaultValueFactory = _ => defaultValue };
        Bound(option, unit, least, most);
        return option;
    }

    /// <summary>Creates an option without a default. Its value is null if it is not given.</summary>
    public static Option<int?> Optional(
        string name, string unit, string description, int least = 1, int most = int.MaxValue)
    {
        var option = new Option<int?>(name) { Description = description };

        // The parser's own message would name a .NET type.
        option.CustomParser = result =>
        {
            if (int.TryParse(result.Tokens[0].Value, out var number)) return number;
            result.AddError($"{name} needs a whole number, not '{result.Tokens[0].Value}'");
            return null;
        };
        Bound(option, unit, least, most);
        return option;
    }

    public static Option<int> Jobs()
    {
        var jobs = Create(
            "--jobs", "N", "Runs at the same time (default: one for each processor)", Environment.ProcessorCount);
        jobs.Aliases.Add("-j");
        return jobs;
    }

    private static void Bound(Option option, string unit, int least, int most)
    {
        var range = most < int.MaxValue ? $"from {least} to {most}" : $"of at least {least}";
        option.HelpName = unit;
        option.Validators.Add(result =>
        {
            // The parser itself rejects a value that is not a number.
            if (result.Tokens is not [var given] || !int.TryParse(given.Value, out var number)) return;
            if (number < least || number > most) result.AddError($"{option.Name} needs a number {range}");
        });
    }
}
