using System.Text;
using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>One line of the file that is given to <c>--accept</c>.</summary>
/// <param name="Reason">Its comment; may be empty.</param>
/// <param name="Place">The file and line number, for messages.</param>
internal sealed record Acceptance(FailureLine Line, string Reason, string Place);

/// <summary>The failures that a user knows and has accepted. Only other failures make the rehearsal fail.</summary>
internal sealed class AcceptedFailures(IReadOnlyList<Acceptance> all)
{
    private readonly ILookup<string, Acceptance> _bySubject = all.ToLookup(each => each.Line.Subject);

    public IReadOnlyList<Acceptance> All => all;

    /// <summary>Reads a file whose lines have the form <c>SERVICE FAULT OUTCOME # reason</c>.</summary>
    /// <exception cref="CommandFailure">A line is malformed, or names what the cluster does not have.</exception>
    public static AcceptedFailures Read(string path, ClusterConfiguration cluster)
    {
        string[] services = [.. RehearsedService.ListFor(cluster).Select(each => each.Id)];
        string[] faults =
            [.. RehearsedFault.ListForCluster(cluster).Select(each => each.Name), RehearsalSwarm.Name,
                FailureLine.AnyFault];
        var lines = Encoding.UTF8.GetString(InputFiles.ReadBytes(path)).TrimStart('\uFEFF').Split('\n');
        var acceptances = new List<Acceptance>();
        foreach (var (i, line) in lines.Index())
        {
            var parts = line.Split('#', 2, StringSplitOptions.TrimEntries);
            var content = parts[0];
            if (content == "") continue;
            var reason = parts.ElementAtOrDefault(1) ?? "";
            var words = content.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
            var place = $"{path}:{i + 1}";
            if (FindError(words, services, faults) is { } error)
                throw new CommandFailure(ExitCode.Usage, $"{place}: {error}");
            acceptances.Add(new Acceptance(new FailureLine(words[0], words[1], words[2]), reason, place));
        }

        return new AcceptedFailures(acceptances);
    }

    public IEnumerable<Acceptance> FindAcceptances(FailureLine failure) =>
        _bySubject[failure.Subject].Where(each => each.Line.Covers(failure));

    public bool Covers(FailureLine failure) => FindAcceptances(failure).Any();

    /// <summary>Returns an error message for the words of a line, or null if they are valid.</summary>
    private static string? FindError(string[] words, string[] services, string[] faults) => words switch
    {
        // A line may name an invariant that random faults violate, such as S1 or L2, instead of a service.
        [['S' or 'L', >= '0' and <= '9', ..], RehearsalSwarm.Name, FailureLine.Unsafe] => null,
        [var service, var fault, var outcome] => CheckKnown(service, services, "service")
            ?? CheckKnown(fault, faults, "fault") ?? CheckKnown(outcome, FailureLine.Outcomes, "outcome"),
        _ => $"a line is SERVICE FAULT OUTCOME, such as '{services[0]} power down'; '-o failures' prints such lines",
    };

    private static string? CheckKnown(string word, string[] known, string kind) => known.Contains(word)
        ? null
        : $"this rehearsal has no {kind} '{word}'.{Suggestion.Hint(word, known, $"{kind}s")}";
}
