using System.Text.RegularExpressions;

namespace Ocf.StandIns;

/// <summary>
/// Detects dlm.conf(5) settings that would make <c>dlm_controld</c> fence nodes itself, or not wait for Ocf's quorum
/// and fencing.
/// </summary>
internal static partial class DlmSettings
{
    public const string Path = "/etc/dlm/dlm.conf";

    /// <summary>The options that must stay enabled, as alternatives in a regular expression.</summary>
    private const string RequiredOptions = "enable_fencing|enable_quorum_lockspace|repeat_failed_fencing";
    private const string MustWaitAdvice = "but the DLM must wait for Ocf's quorum and fencing; remove it";
    private const string OnlyOcfFencesAdvice = "but only Ocf may fence; move it to 'fencing' in the cluster file";

    /// <summary>Describes the first unsafe setting and its remedy. Returns null if there is none.</summary>
    /// <param name="arguments">The agent's parameter <c>args</c>.</param>
    /// <param name="fileLines">The lines of <see cref="Path"/>.</param>
    public static string? FindProblem(string arguments, IEnumerable<string> fileLines)
    {
        if (DisablingArgument().Match(arguments) is { Success: true } found)
            return $"'args' has '{found.Value}', {MustWaitAdvice}";

        if (DeviceArgument().Match(arguments) is { Success: true } device)
            return $"'args' has '{device.Value}', {OnlyOcfFencesAdvice}";

        foreach (var (index, line) in fileLines.Select(each => each.Trim()).Index())
        {
            if (DisablingLine().IsMatch(line)) return $"{Path}:{index + 1} has '{line}', {MustWaitAdvice}";
            // The line is not quoted, because it may have a password.
            if (DeviceLine().IsMatch(line)) return $"{Path}:{index + 1} sets up a fence device, {OnlyOcfFencesAdvice}";
        }

        return null;
    }

    /// <summary>
    /// Matches an argument that turns a required option off, such as <c>--enable_fencing=0</c> or its short form
    /// <c>-f 0</c>. Also matches "--", after which the daemon would ignore the options that Ocf appends.
    /// </summary>
    [GeneratedRegex($@"(?<!\S)((-f|--({RequiredOptions}))[\s=]*0+(?!\d)|--(?!\S))")]
    private static partial Regex DisablingArgument();

    /// <summary>
    /// Matches <c>--fence_all</c> with any agent but <c>dlm_stonith</c>, and <c>--unfence_all</c>. The daemon also
    /// accepts them abbreviated.
    /// </summary>
    [GeneratedRegex(@"(?<!\S)--(fe\w*\b(?!(=|\s+)dlm_stonith(?!\S))|u\w*)")]
    private static partial Regex DeviceArgument();

    /// <summary>
    /// Matches a line that sets a required option to anything but a positive number, which turns the option off. The
    /// daemon reads any word, even "yes", as zero.
    /// </summary>
    [GeneratedRegex($@"^({RequiredOptions})\b(?!\s*=\s*0*[1-9])")]
    private static partial Regex DisablingLine();

    /// <summary>Matches a line that sets up fencing, other than <c>fence_all dlm_stonith</c>.</summary>
    [GeneratedRegex(@"^(device|connect|unfence|fence_all(?!\s+dlm_stonith$))")]
    private static partial Regex DeviceLine();
}
