using System.CommandLine;

namespace Ocf.Cli;

/// <summary>
/// Creates options that take a whole number within bounds, so that all commands reject other values with the same
/// message.
/// </summary>
internal static class NumberOption
{
    /// <summary>Creates an option with a default. <paramref name="helpName"/> is its placeholder in the help.</summary>
    public static Option<int> Create(
        string name, string helpName, string description, int defaultValue, int min = 1, int max = int.MaxValue)
    {
        var option = new Option<int>(name) { Description = description, DefaultValueFactory = _ => defaultValue };
        AddRangeCheck(option, helpName, min, max);
        return option;
    }

    /// <summary>Creates an option without a default. Its value is null if it is not given.</summary>
    public static Option<int?> CreateOptional(
        string name, string helpName, string description, int min = 1, int max = int.MaxValue)
    {
        var option = new Option<int?>(name) { Description = description };

        // The parser's own message would name a .NET type.
        option.CustomParser = result =>
        {
            if (int.TryParse(result.Tokens[0].Value, out var number)) return number;
            result.AddError($"{name} needs a whole number, not '{result.Tokens[0].Value}'");
            return null;
        };
        AddRangeCheck(option, helpName, min, max);
        return option;
    }

    public static Option<int> CreateJobsOption()
    {
        var jobs = Create(
            "--jobs", "N", "Runs at the same time (default: one for each processor)", Environment.ProcessorCount);
        jobs.Aliases.Add("-j");
        return jobs;
    }

    private static void AddRangeCheck(Option option, string helpName, int min, int max)
    {
        var range = max < int.MaxValue ? $"from {min} to {max}" : $"of at least {min}";
        option.HelpName = helpName;
        option.Validators.Add(result =>
        {
            // The parser itself rejects a value that is not a number.
            if (result.Tokens is not [var token] || !int.TryParse(token.Value, out var number)) return;
            if (number < min || number > max) result.AddError($"{option.Name} needs a number {range}");
        });
    }
}
