using System.CommandLine;

namespace Ocf.Cli;

/// <summary>Lets automation repeat a command that creates something.</summary>
internal sealed class MayExistOption : Option<bool>
{
    public MayExistOption()
        : base("--may-exist") => Description = "Succeed without a change if it exists with the same settings";

    public static bool IsGiven(ParseResult parsed) =>
        parsed.CommandResult.Command.Options.OfType<MayExistOption>().Any(parsed.GetValue);
}
