using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>A <see cref="ShellScript"/> with commands of pcs.</summary>
internal static partial class PcsScript
{
    /// <param name="orCommented">
    /// Whether lines that begin with '#' count too, because guides use it as their prompt.
    /// </param>
    public static bool Recognizes(string text, bool orCommented) => Paste.Lines(text).Any(line =>
        line.Contains("pcs", StringComparison.OrdinalIgnoreCase) && (orCommented || line.TrimStart() is not ['#', ..])
        && HasCommand(line));

    public static bool HasCommand(string text) => Call().IsMatch(text);

    /// <exception cref="CibFault">A shell could not split the text, or it exceeds a limit.</exception>
    public static CibText Read(string text, CorosyncFile? corosync)
    {
        CibText.Check(text);
        var draft = new PcsDraft();
        var script = new ShellScript(["pcs"], HasCommand, (words, _) => PcsCommands.Apply(words, draft), draft.Remark);
        script.Read(text, isGuide: !Recognizes(text, orCommented: false));
        draft.HasLeftOut |= script.HasLeftOut;
        return draft.Finish(corosync);
    }

    [GeneratedRegex(
        @"(?<!\S)(sudo )?(\S*\bpcs|""?\$\{?(?i:pcs)\w*\}?""?)( +-\S+( +\S+)?){0,4} +"
        + @"(resource +(create|defaults)|stonith +create|property +set|cluster +setup"
        + @"|constraint +(location|order|colocation) +(?!show|config|-)\S)")]
    private static partial Regex Call();
}
