using System.Text.RegularExpressions;
using Ocf.Pacemaker;

namespace Ocf.Cli;

/// <summary>Tells what a file is, and how to get a CIB if Ocf does not read that format.</summary>
internal static partial class InputFormat
{
    public const int HeadLength = 64 << 10;

    public const string Query = "'cibadmin --query > cib.xml' on a node saves the CIB";
    private const string Pcs = $"{Query}, as does 'pcs cluster cib cib.xml'";
    private const string NoCib = "that software has no CIB, so write a cluster.yaml; if Pacemaker runs too, " + Query;
    private const string Unpack = $"unpack it, and name its folder, or a cib.xml or pe-input file; or {Query}";

    /// <summary>The first that fits counts. Bytes that are not UTF-8 have become U+FFFD.</summary>
    private static readonly (string Pattern, string Name, string Remedy)[] Binary =
    [
        (@"\ABZh\d", "compressed with bzip2", Unpack),
        (@"\A\x1f\uFFFD", "compressed with gzip", Unpack),
        (@"\A\uFFFD7zXZ", "compressed with xz", Unpack),
        (@"\A\(\uFFFD/\uFFFD", "compressed with zstd", Unpack),
        (@"\APK\x03\x04", "a zip archive", Unpack),
        (@"\0ustar", "a tar archive", Unpack),
        (@"\A%PDF", "a PDF document", Query),
        (@"\0", "not UTF-8 text", Query),
    ];

    private static readonly (string Pattern, string Name, string Remedy)[] Xml =
    [
        (@"<(crm_mon|pacemaker-result)\b", "the XML status of crm_mon or pcs", Query),
        (@"<cluster[\s>]", "a cluster.conf of CMAN", NoCib),
        (@"(?i)<html\b", "a web page", Query),
        (@"<(resources|constraints|crm_config|nodes|status|primitive)[\s>]", "a part of a CIB", Query),
    ];

    private static readonly (string Pattern, string Name, string Remedy)[] Texts =
    [
        (@"^[ \t]*<cib[\s>]", "a CIB with other text before it", $"remove that text; {Query}"),
        (@"^[ \t*]*(Current DC:|Cluster Summary:|Online: \[)|\((ocf|stonith):\S+\):\s",
            "the status that crm_mon, 'crm status' or 'pcs status' prints", Query),
        (@"^[ \t]*(\S.*[#$] )?(sudo )?pcs (-f \S+ )?(resource|stonith|constraint|property|cluster) ",
            "a list of pcs commands that create nothing", Pcs),
        (@"""(primitives|cluster_name)""\s*:", "the JSON output of pcs", Pcs),
        (@"^[ \t]*(vrrp_instance|global_defs|virtual_server)\b", "a keepalived.conf", NoCib),
        (@"^[ \t]*(auto_failback|deadtime|keepalive|ucast|bcast)[ \t]+\w", "an ha.cf of Heartbeat", NoCib),
        (@"^[\w.-]+[ \t]+(\d+(\.\d+){3}|([\w.\\-]+\s+)*\w+::)", "a haresources file of Heartbeat", NoCib),
        (@"^[ \t]*resource \S+\s*\{", "a configuration of DRBD", Query),
        (@"(pacemaker-\w+|pengine|crmd|corosync) ?\[\d+\]", "a log", Query),
        (@"\A\s*\z", "empty", Query),
    ];

    public static InputKind Of(string text)
    {
        var head = text[..Math.Min(text.Length, HeadLength)];
        var (output, script) = (Paste.WithoutPrompts(head), text.Length > CibText.MaxLength ? head : text);
        return Paste.Xml(head).AsSpan().TrimStart() is ['<', ..] ? InputKind.Xml
            : YamlKey().IsMatch(head) ? InputKind.Yaml
            : PcsConfig.IsWhole(output) ? InputKind.PcsConfig
            // An installer may prepare its machines for long, and write other files, before it sets the cluster up.
            : PcsScript.IsMeant(script, orCommented: false) ? InputKind.PcsScript
            : CrmScript.IsMeant(script) ? InputKind.Crm
            : CrmText.IsMeant(head) && (Primitive().IsMatch(head) || Describe(Texts, head) is null) ? InputKind.Crm
            : CorosyncSection().IsMatch(output) ? InputKind.Corosync
            : SbdVariable().IsMatch(output) ? InputKind.Sbd
            : BoothKey().IsMatch(output) && !PcsConfig.IsPart(output) ? InputKind.Booth
            : PcsScript.IsMeant(head, orCommented: true) ? InputKind.PcsScript
            : PcsConfig.IsPart(output) ? InputKind.PcsConfig
            : InputKind.Unknown;
    }

    /// <summary>What is in no other format gets the errors of a cluster file.</summary>
    public static bool MayBeYaml(string text) => Of(text) is InputKind.Yaml or InputKind.Unknown;

    /// <exception cref="CommandFailure">The text is in a format that is known, and is not read.</exception>
    public static void RefuseForeign(string path, string head)
    {
        var found = Describe(Binary, head) ?? Of(head) switch
        {
            InputKind.Xml when !CibRoot().IsMatch(head) => Describe(Xml, head),
            InputKind.Unknown => Describe(Texts, head),
            _ => null,
        };
        if (found is not null) throw new CommandFailure(ExitCode.Usage, $"{path} is {found}");
    }

    public static (string Path, string Text)? Find(IEnumerable<(string Path, string Text)> files, InputKind kind) =>
        files.FirstOrDefault(file => Of(file.Text) == kind) is { Path: not null } found
            ? (found.Path, Paste.WithoutPrompts(found.Text))
            : null;

    private static string? Describe((string Pattern, string Name, string Remedy)[] formats, string head) => formats
        .Where(format => Regex.IsMatch(head, format.Pattern, RegexOptions.Multiline))
        .Select(format => $"{format.Name}; {format.Remedy}").FirstOrDefault();

    [GeneratedRegex("""^[ \t]*"?key-file"?:|^(nodes|cluster|ocf|steps):(\s|$)""", RegexOptions.Multiline)]
    private static partial Regex YamlKey();

    [GeneratedRegex(@"\bprimitive\s+[\w.-]+\s")]
    private static partial Regex Primitive();

    [GeneratedRegex(@"^[ \t]*(totem|nodelist|quorum|logging)\s*\{", RegexOptions.Multiline)]
    private static partial Regex CorosyncSection();

    [GeneratedRegex(@"^[ \t]*(export )?SBD_\w+=", RegexOptions.Multiline)]
    private static partial Regex SbdVariable();

    [GeneratedRegex(@"^[ \t]*(site|arbitrator)[ \t]*=", RegexOptions.Multiline)]
    private static partial Regex BoothKey();

    [GeneratedRegex(@"<(cib|configuration)\b")]
    private static partial Regex CibRoot();
}

internal enum InputKind
{
    Unknown,
    Yaml,
    Xml,
    Crm,
    PcsConfig,
    PcsScript,
    Corosync,
    Sbd,
    Booth,
}
