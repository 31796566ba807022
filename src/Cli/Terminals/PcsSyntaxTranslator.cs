using System.CommandLine;

namespace Ocf.Cli;

/// <summary>Translates the spellings of <c>pcs</c> and <c>crm</c> that the command tree cannot express.</summary>
internal static class PcsSyntaxTranslator
{
    public static IReadOnlyList<string> Translate(Command rootCommand, IReadOnlyList<string> args) =>
        TranslateWait(rootCommand, TranslateTargetRole(TranslateLegacyOptions([.. args])));

    /// <summary>Translates the options of pcs 0.9 to the keywords that later versions of pcs use.</summary>
    private static string[] TranslateLegacyOptions(string[] args) => args is ["resource", "create", ..]
        ? Array.ConvertAll(args, word => word switch { "--clone" => "clone", "--master" => "promotable", _ => word })
        : args;

    /// <summary>
    /// Translates a change of <c>target-role</c>, by which Pacemaker disables a resource, to <c>enable</c> or
    /// <c>disable</c>. In Ocf, <c>disable</c> is a command that does not change the cluster file. Editing the file to
    /// say <c>Started</c> might therefore change nothing, and would leave the resource disabled.
    /// </summary>
    private static string[] TranslateTargetRole(string[] args)
    {
        if (args is not ["resource", "meta", var id, .. var rest]) return args;
        var words = rest.TakeWhile(word => !word.StartsWith('-')).ToArray();
        var verb = string.Join(' ', words).ToLowerInvariant() switch
        {
            "target-role=stopped" or "set target-role stopped" => "disable",
            "target-role=started" or "set target-role started" or "target-role=" or "delete target-role" => "enable",
            _ => null,
        };
        return verb is null ? args : ["resource", verb, id, .. rest[words.Length..]];
    }

    /// <summary>
    /// Translates <c>--wait[=SECONDS]</c>. It cannot be an ordinary option, because the parser would take the next word
    /// as its value.
    /// </summary>
    private static string[] TranslateWait(Command rootCommand, string[] args)
    {
        if (!args.Any(word => word.Split('=')[0] == "--wait")) return args;
        var options = rootCommand.Parse(args).CommandResult.Command.Options.Select(option => option.Name).ToList();
        // Only commands with both of these options are translated. They wait by default, so a bare --wait is dropped.
        var canWait = options.Contains("--no-wait") && options.Contains("--dry-run");
        if (!canWait || args.Contains("--no-wait")) return args;
        return
        [
            .. from word in args
               where word != "--wait"
               select word.Split('=', 2) is ["--wait", var seconds] ? $"--timeout={seconds}" : word,
        ];
    }
}
