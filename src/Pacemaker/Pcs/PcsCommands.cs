using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>Applies one command of pcs(8), version 0.9 to 0.12, to a draft, and reports what it cannot apply.</summary>
internal static partial class PcsCommands
{
    /// <summary>Applies a command, given as all its words from <c>pcs</c> on.</summary>
    /// <returns>Whether it has changed the draft.</returns>
    public static bool Apply(List<CibWord> all, PcsDraft draft)
    {
        var (plain, flags) = PcsFlags.Split(all);
        var words = new CibStatement(plain);
        var text = string.Join(' ', plain.Skip(1).Select(each => each.Text));
        if (ChangesNothing().IsMatch(text)) return false;
        var dryRunFlag = flags.Take("--help") ?? flags.Take("--simulate");
        if (dryRunFlag is not null) return false;
        var subject = words.Take("a command");
        var impact = subject.Text switch
        {
            "stonith" => ImportImpact.Fencing,
            "cluster" or "quorum" or "booth" => ImportImpact.Quorum,
            "acl" or "alert" => ImportImpact.Operation,
            _ => ImportImpact.Placement,
        };
        if (all.Find(word => word.Text.Any(Paste.IsTypographic) && word.Name != "description") is { } typeset)
            throw typeset.Fault("this word has a typographic quote or dash; write a plain one");
        try
        {
            if (!Dispatch(subject.Text, words, flags, draft))
                throw subject.Fault("Ocf does not read it; use the output of 'pcs cluster cib' instead");
        }
        catch (CibFault fault)
        {
            draft.Remark(all[0], impact, $"this command is left out: {fault.Problem}");
            draft.HasLeftOut |= impact != ImportImpact.Operation;
            return false;
        }

        if (words.Next is { } rest)
            draft.Remark(rest, impact, $"{rest.Shown} and the words behind it are left out: they are not understood");
        foreach (var flag in flags.Rest) draft.Remark(flag, impact, $"{flag.Shown} is left out: it is not understood");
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
    [GeneratedRegex(
        """
        ^( \w*$ | (status|pcsd|client|qdevice|host\ auth(?!.*addr=)|config\ backup|quorum\ expected-votes)\b
        | \w+(\ (location|order|colocation|ticket|level|sbd|device|group|defaults|op\ defaults|config))?
            ($|\ (show|list|status|verify|describe|config(?!\ update))(?!\ (prefers|avoids|rule|then)\b)(\ |$))
        | (resource|stonith)\ (cleanup|refresh|restart|failcount|debug-\w+|agents|standards|providers|fence|history)\b
        | (cluster|booth)\ (auth|start|stop|enable|disable|sync|pull|cib|cib-push|cib-upgrade|reload)(\ |$) )
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex ChangesNothing();
}
