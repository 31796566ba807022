using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>
/// Applies one command of pcs(8), version 0.9 to 0.12, to a draft: the Pacemaker configuration that is being built from
/// a script of such commands. What cannot be applied is reported as a remark.
/// </summary>
internal static partial class PcsCommands
{
    /// <summary>Applies a command, given as all its words from <c>pcs</c> on.</summary>
    /// <returns>Whether it has changed the draft.</returns>
    public static bool Apply(List<CibWord> allWords, PcsDraft draft)
    {
        var (positionalWords, flags) = PcsFlags.Split(allWords);
        var words = new CibStatement(positionalWords);
        var commandText = string.Join(' ', positionalWords.Skip(1).Select(each => each.Text));
        if (NonConfiguringCommandPattern().IsMatch(commandText)) return false;
        var dryRunFlag = flags.Consume("--help") ?? flags.Consume("--simulate");
        if (dryRunFlag is not null) return false;
        var subject = words.Take("a command");

        // What a remark about this command affects. Operation stands for timeouts, monitors, alerts and access.
        var impact = subject.Text switch
        {
            "stonith" => ImportImpact.Fencing,
            "cluster" or "quorum" or "booth" => ImportImpact.Quorum,
            "acl" or "alert" => ImportImpact.Operation,
            _ => ImportImpact.Placement,
        };
        // Text pasted from a document may have curly quotes or long dashes. Only a description may contain them.
        var typographicWord =
            allWords.Find(word => word.Text.Any(PastedText.IsTypographic) && word.Name != "description");
        if (typographicWord is not null)
            throw typographicWord.CreateFault("this word has a typographic quote or dash; write a plain one");
        try
        {
            if (!Dispatch(subject.Text, words, flags, draft))
                throw subject.CreateFault("Ocf does not read it; use the output of 'pcs cluster cib' instead");
        }
        catch (CibFault fault)
        {
            draft.AddRemark(allWords[0], impact, $"this command is left out: {fault.Problem}");
            draft.HasSkippedCommands |= impact != ImportImpact.Operation;
            return false;
        }

        if (words.Next is { } rest)
            draft.AddRemark(
                rest, impact, $"{rest.DisplayText} and the words behind it are left out: they are not understood");
        foreach (var flag in flags.Unconsumed)
            draft.AddRemark(flag, impact, $"{flag.DisplayText} is left out: it is not understood");
        return true;
    }

    /// <summary>Offers the command to each parser in turn. Returns false if none of them knows it.</summary>
    private static bool Dispatch(string subject, CibStatement words, PcsFlags flags, PcsDraft draft)
    {
        if (new PcsSettingCommands(words, flags, draft).Apply(subject)) return true;
        if (new PcsSetupCommands(words, flags, draft).Apply(subject)) return true;
        return subject switch
        {
            "constraint" => new PcsConstraintCommands(words, draft).Apply(),
            "resource" or "stonith" =>
                new PcsResourceCommands(words, flags, draft).Apply(isDevice: subject == "stonith"),
            _ => false,
        };
    }

    /// <summary>
    /// Matches the commands that leave the configuration unchanged, because they only show something or act on the
    /// running cluster. The text has neither the leading <c>pcs</c> nor flags.
    /// </summary>
    /// <remarks>
    /// The alternatives, in order:
    /// <list type="number">
    /// <item>At most one word, such as <c>resource</c>.</item>
    /// <item>A command such as <c>status</c>. <c>host auth</c> counts only if it gives no address.</item>
    /// <item>A listing, such as <c>constraint order</c> or <c>resource show</c>. The lookaheads exclude
    /// <c>config update</c>, and a resource that is named like a verb: <c>constraint location list prefers n1</c>.
    /// </item>
    /// <item>An action on a resource or fence device, such as <c>resource cleanup</c>.</item>
    /// <item>An action on the whole cluster or on booth, such as <c>cluster start</c>.</item>
    /// </list>
    /// </remarks>
    [GeneratedRegex(
        """
        ^( \w*$ | (status|pcsd|client|qdevice|host\ auth(?!.*addr=)|config\ backup|quorum\ expected-votes)\b
        | \w+(\ (location|order|colocation|ticket|level|sbd|device|group|defaults|op\ defaults|config))?
            ($|\ (show|list|status|verify|describe|config(?!\ update))(?!\ (prefers|avoids|rule|then)\b)(\ |$))
        | (resource|stonith)\ (cleanup|refresh|restart|failcount|debug-\w+|agents|standards|providers|fence|history)\b
        | (cluster|booth)\ (auth|start|stop|enable|disable|sync|pull|cib|cib-push|cib-upgrade|reload)(\ |$) )
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex NonConfiguringCommandPattern();
}
