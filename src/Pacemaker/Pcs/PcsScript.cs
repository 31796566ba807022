using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>Recognizes a shell script or guide with pcs commands, and converts it into a CIB.</summary>
internal static partial class PcsScript
{
    /// <summary>Whether a line of the text has a pcs command that configures a cluster.</summary>
    /// <param name="includeCommented">
    /// Whether lines that begin with '#' count too, because guides use it as their prompt.
    /// </param>
    public static bool Recognizes(string text, bool includeCommented) => PastedText.SplitLines(text)
        .Where(line => line.Contains("pcs", StringComparison.OrdinalIgnoreCase))
        .Where(line => includeCommented || line.TrimStart() is not ['#', ..])
        .Any(HasCommand);

    public static bool HasCommand(string text) => CommandPattern().IsMatch(text);

    /// <exception cref="CibFault">A shell could not split the text, or it exceeds a limit.</exception>
    public static CibText Read(string text, CorosyncFile? corosync)
    {
        CibText.Validate(text);
        var draft = new PcsDraft();
        var script =
            new ShellScript(["pcs"], HasCommand, (words, _) => PcsCommands.Apply(words, draft), draft.AddRemark);
        script.Read(text, isGuide: !Recognizes(text, includeCommented: false));
        draft.HasSkippedCommands |= script.HasSkippedCommands;
        return draft.Finish(corosync);
    }

    /// <summary>
    /// Matches a call of pcs, by its name or through a variable such as <c>$PCS</c>, followed by up to four flags and
    /// one of the common configuring commands.
    /// </summary>
    [GeneratedRegex(
        @"(?<!\S)(sudo )?(\S*\bpcs|""?\$\{?(?i:pcs)\w*\}?""?)( +-\S+( +\S+)?){0,4} +"
        + @"(resource +(create|defaults)|stonith +create|property +set|cluster +setup"
        + @"|constraint +(location|order|colocation) +(?!show|config|-)\S)")]
    private static partial Regex CommandPattern();
}
