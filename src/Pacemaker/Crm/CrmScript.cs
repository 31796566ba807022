using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>
/// A <see cref="ShellScript"/> that sets a cluster up with crm(8), by arguments or by here-documents.
/// </summary>
internal sealed partial class CrmScript(CrmParser parser, List<ImportRemark> remarks)
{
    /// <summary>
    /// A copy of a terminal may have nothing but commands of crm, which need no shell. It is read as a text, which
    /// forgives lost backslashes and refuses each mistake.
    /// </summary>
    public static bool IsMeant(string text) => HasCommand(text) && Shell().IsMatch(text);

    public static bool HasCommand(string text) => Call().IsMatch(text);

    /// <summary>See <see cref="CibText.HasLeftOut"/>.</summary>
    public bool HasLeftOut { get; private set; }

    public void Read(string text)
    {
        var script = new ShellScript("crm", words => HasCommand(words) || CrmText.IsMeant(words), Apply, Remark);
        script.Read(text, isGuide: false);
        HasLeftOut |= script.HasLeftOut;
    }

    private void Remark(CibWord place, ImportImpact impact, string what) =>
        remarks.Add(new ImportRemark("", place.Line, what) { Impact = impact });

    private bool Apply(List<CibWord> all, CibWord? document)
    {
        var words = all.Skip(1).SkipWhile(word => word.Text is ['-', ..]).ToList();
        var isConfigure = words is [var level, ..] && Configure().IsMatch(level.Text);
        if (isConfigure) words.RemoveAt(0);
        var input = words is [] or [{ Text: "load" }, { Text: "update" or "replace" }, { Text: "-" }] ? document
            : isConfigure && words is [var whole] && whole.Text.Contains(' ') ? whole
            : null;
        if (input is null) return words is [_, ..] && TryApply(new CibStatement(words), isConfigure);
        var hasChanged = false;
        // The statements keep the lines that they have in the script.
        foreach (var statement in new CrmLexer(input.Text, input.Line).Read())
            hasChanged |= TryApply(Configure().IsMatch(statement.Keyword.Text) ? statement.Rest() : statement, true);
        return hasChanged;
    }

    private bool TryApply(CibStatement words, bool isConfigure)
    {
        if (ChangesNothing().IsMatch($"{words.Keyword.Text} {words.Next?.Text}")) return false;
        try
        {
            if (!isConfigure || words.Keyword.Is("delete", "erase", "edit", "load", "rename", "set", "modgroup"))
                throw words.Keyword.Fault("Ocf does not read it; use the output of 'crm configure show' instead");
            parser.Apply(words);
            return true;
        }
        catch (CibFault fault)
        {
            var impact = words.Keyword.Is("cluster", "corosync") ? ImportImpact.Quorum : ImportImpact.Placement;
            Remark(words.Keyword, impact, $"this command is left out: {fault.Problem}");
            HasLeftOut = true;
            return false;
        }
    }

    [GeneratedRegex(@"(?<![\w.-])crm( +-\S+)*( +conf\w* +(?!show|save|edit|verify)\S| *<<)")]
    private static partial Regex Call();

    [GeneratedRegex("^conf(ig(ure)?)?$")]
    private static partial Regex Configure();

    /// <summary>
    /// A variable, a here-document, a keyword of the shell, another usual program, or another use of crm.
    /// </summary>
    [GeneratedRegex(
        """
        \A\#! | <<-?\ ?['"]?\w+['"]?(\ |$) | \$(\{\w|\(|[A-Z_]{2}) | (?<!\\\s*)^(export\ )?[A-Z]\w*=\S*$
        | ^\s*(for|if|while|echo|sleep|set|cd|(sudo\ )?(systemctl|zypper|apt(-get)?|crm_mon))\x20
        | ^\s*(sudo\ )?crm\ (-|resource|status|cluster|node)
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.Multiline)]
    private static partial Regex Shell();

    /// <summary>Commands that show something, move between levels, or leave the configuration as it is.</summary>
    [GeneratedRegex(
        """
        ^( (show|status|verify|commit|save|help|ra|history|report|end|up|cd|quit|exit|bye|options|cib)\x20
        | resource\ (status|show|list|cleanup|refresh|restart|failcount|locate)$
        | cluster\ (status|start|stop|restart|enable|disable)$ | (node|corosync)\ (status|show)$ )
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex ChangesNothing();
}
