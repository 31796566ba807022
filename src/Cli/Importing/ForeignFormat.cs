using System.Text;
using System.Text.RegularExpressions;

namespace Ocf.Cli;

/// <summary>
/// Recognises files that users may pass by mistake and that Ocf does not read, such as archives, logs and status
/// output. The error names the format, and says what to pass instead.
/// </summary>
internal static partial class ForeignFormat
{
    // The remedies that end the error messages. QueryAdvice says how to save a CIB with 'cibadmin --query'.
    private const string QueryAdvice = InputFormat.QueryAdvice;
    private const string NoImportAdvice = "Ocf does not import it";
    private const string PcsQueryAdvice = $"{QueryAdvice}, as does 'pcs cluster cib cib.xml'";
    private const string NoCibAdvice =
        "that software has no CIB, so write a cluster.yaml; if Pacemaker runs too, " + QueryAdvice;
    private const string UnpackAdvice =
        $"unpack it, and name its folder, or a cib.xml or pe-input file; or {QueryAdvice}";

    /// <summary>
    /// The signatures of binary formats; the first match wins. Bytes that are not valid UTF-8 appear as U+FFFD.
    /// </summary>
    private static readonly (string Pattern, string Name, string Remedy)[] BinaryFormats =
    [
        (@"\ABZh\d", "compressed with bzip2", UnpackAdvice),
        (@"\A\x1f\uFFFD", "compressed with gzip", UnpackAdvice),
        (@"\A\uFFFD7zXZ", "compressed with xz", UnpackAdvice),
        (@"\A\(\uFFFD/\uFFFD", "compressed with zstd", UnpackAdvice),
        (@"\APK\x03\x04", "a zip archive", UnpackAdvice),
        (@"\0ustar", "a tar archive", UnpackAdvice),
        (@"\A%PDF", "a PDF document", QueryAdvice),
        (@"\0", "not UTF-8 text", QueryAdvice),
    ];

    private static readonly (string Pattern, string Name, string Remedy)[] XmlFormats =
    [
        (@"<(crm_mon|pacemaker-result)\b", "the XML status of crm_mon or pcs", QueryAdvice),
        (@"<cluster[\s>]", "a cluster.conf of CMAN", NoCibAdvice),
        (@"(?i)<html\b", "a web page", QueryAdvice),
        (@"<(resources|constraints|crm_config|nodes|status|primitive)[\s>]", "a part of a CIB", QueryAdvice),
    ];

    /// <summary>The files of other cluster managers for whose users the manual has a page.</summary>
    private static readonly (string Pattern, string Name, string Remedy)[] OtherManagerFormats =
    [
        // A block of keepalived, such as "vrrp_instance VI_1 {".
        (@"^[ \t]*(vrrp_instance|vrrp_script|vrrp_sync_group|global_defs|virtual_server)\b[^{\n]*\s*\{",
            "a keepalived.conf", $"{NoImportAdvice}; docs/start/from-keepalived.md shows what to write instead"),
        // Two top-level YAML keys of Patroni, in any order.
        (@"\A(?=[\s\S]*^(scope|restapi):)(?=[\s\S]*^(postgresql|bootstrap):)",
            "a patroni.yml", $"{NoImportAdvice}; docs/operate/from-patroni.md shows how to move the database"),
    ];

    private static readonly (string Pattern, string Name, string Remedy)[] TextFormats =
    [
        .. OtherManagerFormats,
        (@"^[ \t]*<cib[\s>]", "a CIB with other text before it", $"remove that text; {QueryAdvice}"),
        (@"^[ \t*]*(Current DC:|Cluster Summary:|Online: \[)|\((ocf|stonith):\S+\):\s",
            "the status that crm_mon, 'crm status' or 'pcs status' prints", QueryAdvice),
        // A pcs command, possibly after a shell prompt or sudo.
        (@"^[ \t]*(\S.*[#$] )?(sudo )?pcs (-f \S+ )?(resource|stonith|constraint|property|cluster) ",
            "a list of pcs commands that create nothing", PcsQueryAdvice),
        (@"""(primitives|cluster_name)""\s*:", "the JSON output of pcs", PcsQueryAdvice),
        (@"^[ \t]*(auto_failback|deadtime|keepalive|ucast|bcast)[ \t]+\w", "an ha.cf of Heartbeat", NoCibAdvice),
        // A node's name, followed by an IPv4 address or by a resource such as "Filesystem::/dev/sda1".
        (@"^[\w.-]+[ \t]+(\d+(\.\d+){3}|([\w.\\-]+\s+)*\w+::)", "a haresources file of Heartbeat", NoCibAdvice),
        (@"^[ \t]*resource \S+\s*\{", "a configuration of DRBD", QueryAdvice),
        (@"(pacemaker-\w+|pengine|crmd|corosync) ?\[\d+\]", "a log", QueryAdvice),
        (@"\A\s*\z", "empty", QueryAdvice),
    ];

    /// <exception cref="CommandFailure">The beginning of the file is not text.</exception>
    public static void RefuseBinary(string path, string head) =>
        ThrowIfRecognised(path, DescribeFirstMatch(BinaryFormats, head));

    /// <exception cref="CommandFailure">The text is in a format that is known, and is not read.</exception>
    public static void RefuseText(string path, string text)
    {
        var content = InputFormat.HeadWithoutComments(text);
        ThrowIfRecognised(path, InputFormat.Detect(text) switch
        {
            InputKind.Xml when !CibRoot().IsMatch(content) => DescribeFirstMatch(XmlFormats, content),
            // A file that has only comments must not be called empty.
            InputKind.Unknown when string.IsNullOrWhiteSpace(content) && !string.IsNullOrWhiteSpace(text) => null,
            InputKind.Unknown => DescribeFirstMatch(TextFormats, content),
            _ => null,
        });
    }

    /// <summary>
    /// Prints a pointer to the manual if the file belongs to another cluster manager. It does not throw, because the
    /// caller goes on to report the file's errors as those of a cluster file.
    /// </summary>
    public static void PointToManual(string path, byte[] bytes, Terminal terminal)
    {
        var text = Encoding.UTF8.GetString(bytes);
        if (DescribeFirstMatch(OtherManagerFormats, InputFormat.HeadWithoutComments(text)) is { } description
            && InputFormat.Detect(text) == InputKind.Unknown)
            terminal.Error.WriteLine($"{path} is {description}");
    }

    /// <summary>Returns whether the text is a configuration file of keepalived or Patroni.</summary>
    public static bool IsOfAnotherManager(string content) =>
        DescribeFirstMatch(OtherManagerFormats, content) is not null;

    /// <summary>Returns whether the text is in one of the <see cref="TextFormats"/>, which Ocf does not read.</summary>
    public static bool IsForeignText(string content) => DescribeFirstMatch(TextFormats, content) is not null;

    private static void ThrowIfRecognised(string path, string? description)
    {
        if (description is not null) throw new CommandFailure(ExitCode.Usage, $"{path} is {description}");
    }

    /// <summary>Returns the name and the remedy of the first format that matches, or null.</summary>
    private static string? DescribeFirstMatch((string Pattern, string Name, string Remedy)[] formats, string head) =>
        formats
            .Where(format => Regex.IsMatch(head, format.Pattern, RegexOptions.Multiline))
            .Select(format => $"{format.Name}; {format.Remedy}").FirstOrDefault();

    [GeneratedRegex(@"<(cib|configuration)\b")]
    private static partial Regex CibRoot();
}
