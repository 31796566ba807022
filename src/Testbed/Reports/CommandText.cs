using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>Formats the command line with which a user can repeat a run.</summary>
/// <param name="Verb">The subcommand, such as <c>sim run</c>.</param>
internal sealed record CommandText(string Verb, string FileName)
{
    private static readonly char[] ShellSpecialCharacters =
        [' ', '\'', '"', '$', '*', '?', '(', ')', '&', ';', '<', '>', '|', '`'];

    /// <summary>
    /// The name by which the program was invoked. The script <c>./ocf</c> passes it in the environment.
    /// </summary>
    public static string Program { get; } = Environment.GetEnvironmentVariable("OCF_COMMAND") ?? "ocf";

    public string FormatForSeeds(SeedSet seeds) =>
        seeds.Count == 1
            ? FormatForSeed(seeds.All().First())
            : $"{Program} {Verb} {QuoteForShell(FileName)} --seeds {seeds}";

    public string FormatForSeed(ulong seed) => $"{Program} {Verb} {QuoteForShell(FileName)} --seed {seed}";

    public static string QuoteForShell(string word) =>
        word.IndexOfAny(ShellSpecialCharacters) < 0 ? word : $"'{word.Replace("'", "'\\''")}'";
}
