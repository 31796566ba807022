using System.Collections.Concurrent;
using System.Xml;
using System.Xml.Linq;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>Asks fence agents for their meta-data, once for each version of their file.</summary>
internal sealed class FenceMetaData(ChildRunner children)
{
    private const int MaxBytes = 1 << 20;

    private static readonly TimeSpan MaxTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxVersionTime = TimeSpan.FromSeconds(1);

    private static readonly string[] UnfencingFlags = ["automatic", "on_target"];

    // Static, so that a node that restarts within this process neither waits for its agents again nor loses their
    // answers.
    private static readonly ConcurrentDictionary<string, Entry> Known = new();

    /// <summary>The set of agent paths whose meta-data call has ever failed. The values mean nothing.</summary>
    private static readonly ConcurrentDictionary<string, bool> Failed = new();

    /// <summary>The running or last read of each agent file's modification time.</summary>
    private static readonly ConcurrentDictionary<string, Task<DateTime>> Versions = new();

    /// <summary>Gets the abilities of an agent, from the cache if possible.</summary>
    /// <param name="agent">
    /// The call that needs the abilities. An urgent one uses the cached result, even a failed one, without checking the
    /// agent's file.
    /// </param>
    /// <param name="done">Called once: at once, or on another thread.</param>
    public void Get(ChildSpec agent, Action<FenceAbilities> done)
    {
        if (agent.IsUrgent && Known.TryGetValue(agent.Path, out var known)) done(known.Abilities);
        else _ = GetCurrentAsync(agent, done);
    }

    /// <summary>Whether that agent has ever failed to give this process its meta-data.</summary>
    public static bool HasFailed(string path) => Failed.ContainsKey(path);

    /// <summary>
    /// Returns the modification time of the agent's file, or null on a timeout. Its file system may hang, which must
    /// not block the node's thread, so at most one pool thread waits for each file.
    /// </summary>
    private static async Task<DateTime?> VersionOfAsync(string path)
    {
        var reading = Versions.AddOrUpdate(path, Begin, (_, last) => last.IsCompleted ? Begin(path) : last);
        await ((Task)reading).WaitAsync(MaxVersionTime).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return reading.IsCompletedSuccessfully ? await reading.ConfigureAwait(false) : null;

        static Task<DateTime> Begin(string file) => Task.Run(() => File.GetLastWriteTimeUtc(file));
    }

    private async Task GetCurrentAsync(ChildSpec agent, Action<FenceAbilities> done)
    {
        var written = await VersionOfAsync(agent.Path).ConfigureAwait(false);
        // If the modification time could not be read, assume that the file is unchanged.
        if (Known.TryGetValue(agent.Path, out var known) && known.HasAnswered
            && (written is null || written == known.Written))
        {
            done(known.Abilities);
            return;
        }

        // Pass no address or plug, so that an agent that ignores the action cannot switch anything.
        var timeout = agent.Timeout < MaxTime ? agent.Timeout : MaxTime;
        children.Run(agent with { Input = "action=metadata\n", Timeout = timeout, MaxOutput = MaxBytes }, result =>
        {
            var hasAnswered = result is { End: ChildEnd.Exited, Code: 0 };
            var abilities = hasAnswered ? Read(result.Output) : FenceAbilities.Unknown;
            if (!hasAnswered) Failed[agent.Path] = true;
            Known[agent.Path] = new Entry(written, abilities, hasAnswered);
            done(abilities);
        });
    }

    private static FenceAbilities Read(string text)
    {
        var settings = new XmlReaderSettings { DtdProcessing = DtdProcessing.Ignore, XmlResolver = null };
        try
        {
            using var reader = XmlReader.Create(new StringReader(text.Trim()), settings);
            return Read(PlainText.Clean(XElement.Load(reader)));
        }
        catch (XmlException)
        {
            return FenceAbilities.Unknown;
        }
    }

    private static FenceAbilities Read(XElement agent)
    {
        var actions = agent.Elements("actions").Elements("action").ToList();
        var parameters = agent.Elements("parameters").Elements("parameter").ToList();
        // A list without any way to fence is incomplete, so it does not show that 'status' is missing.
        if (!actions.Exists(each => Name(each) is "off" or "reboot")) actions.Clear();
        return new FenceAbilities(actions.ConvertAll(Name), parameters.ConvertAll(Name))
        {
            Unfences = actions.Exists(each => Name(each) == "on"
                && UnfencingFlags.Any(flag => Text(each, flag) is "1" or "true")),
            Cycles = parameters.Exists(
                each => Name(each) == "method" && Text(each.Element("content"), "default") == "cycle"),
            // The parameters that are aliases for the command-line option --action.
            ActionParameters =
            [
                .. from each in parameters
                   where Text(each.Element("getopt"), "mixed").Split(' ', ',', '=').Contains("--action")
                   select Name(each),
            ],
        };
    }

    private static string Name(XElement element) => Text(element, "name");

    private static string Text(XElement? element, string attribute) => element?.Attribute(attribute)?.Value ?? "";

    private sealed record Entry(DateTime? Written, FenceAbilities Abilities, bool HasAnswered);
}
