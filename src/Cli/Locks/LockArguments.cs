using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text;
using Ocf.Locks;

namespace Ocf.Cli;

/// <summary>The names of locks and lockspaces on the command line.</summary>
internal static class LockArguments
{
    public static Argument<string> Name(string description) => new("LOCK")
    {
        Description = description, Validators = { result => Check(result, "lock", LockLimits.Name) },
    };

    public static Option<string> Space(string description) => new("--space")
    {
        Description = description,
        HelpName = "NAME",
        Validators = { result => Check(result, "lockspace", LockLimits.Space) },
    };

    private static void Check(SymbolResult result, string what, int most)
    {
        if (result.Tokens.Any(token => token.Value == "" || Encoding.UTF8.GetByteCount(token.Value) > most))
            result.AddError($"the name of a {what} has 1 to {most} bytes");
    }
}
