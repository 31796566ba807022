using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text;
using Ocf.Locks;

namespace Ocf.Cli;

/// <summary>The names of locks and lockspaces on the command line.</summary>
internal static class LockArguments
{
    public static Argument<string> NameArgument(string description) => new("LOCK")
    {
        Description = description, Validators = { result => ValidateLength(result, "lock", LockLimits.Name) },
    };

    public static Option<string> SpaceOption(string description) => new("--space")
    {
        Description = description,
        HelpName = "NAME",
        Validators = { result => ValidateLength(result, "lockspace", LockLimits.Space) },
    };

    private static void ValidateLength(SymbolResult result, string kind, int maxBytes)
    {
        if (result.Tokens.Any(token => token.Value == "" || Encoding.UTF8.GetByteCount(token.Value) > maxBytes))
            result.AddError($"the name of a {kind} has 1 to {maxBytes} bytes");
    }
}
