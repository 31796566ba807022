using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Builds the entries of a run's timeline that explain why an operator's command did not simply take effect. Each entry
/// is a <see cref="Told"/>, which has a kind (such as <c>no-effect</c>) and a sentence for people to read.
/// </summary>
internal static class CommandTimelineEntries
{
    /// <summary>The entry for an edited cluster file that a newer file replaced before it was sent to a node.</summary>
    public static Told FileReplaced { get; } =
        new("no-effect", "the cluster file that waited is skipped; this one has all edits that still stand");

    public static Told NoEffect(string command, string reason) =>
        new("no-effect", $"'{command}' has no effect: {reason}");

    public static Told InDoubt(string command, string reason) =>
        new("in-doubt", $"'{command}' is not known to be done: {reason}");

    public static Told Superseded(string command) =>
        new("no-effect", $"an earlier '{command}' has no effect: a later command came before it could be given");

    public static Told WaitingForQuorum(string command) =>
        new("no-effect", $"'{command}' has no effect yet: no healthy node has quorum");

    /// <summary>
    /// Returns the timeline entry for a command's outcome, or null if the command had its intended effect.
    /// </summary>
    /// <param name="shortfall">
    /// What differs from the command's intent, although the cluster has done all that it can.
    /// </param>
    public static Told? ForOutcome(
        string command, OperatorOutcome outcome, string reason, bool wasAlreadyInEffect, string? shortfall)
    {
        if (outcome == OperatorOutcome.Unknown) return InDoubt(command, reason);
        if (outcome != OperatorOutcome.Done) return NoEffect(command, reason);
        if (wasAlreadyInEffect) return NoEffect(command, "it was so already");
        return shortfall is null ? null : new Told("no-effect", $"'{command}' is done, but {shortfall}");
    }

    /// <summary>Formats a command as an operator would type it, such as <c>move vip bob</c>.</summary>
    public static string FormatCommand(OperatorCommand command, ClusterConfiguration cluster)
    {
        var kind = OperatorActionKind.Of(command.Action);
        return kind.Subject switch
        {
            OperatorSubject.Node => $"{kind.Word} {cluster.NameOf(command.Node)}",
            OperatorSubject.Resource => $"{kind.Word} {cluster.Resources[command.Resource].Id}",
            OperatorSubject.Group => $"{kind.Word} {cluster.Groups[command.Resource].Id}",
            _ => $"{kind.Word} {cluster.Groups[command.Resource].Id} {cluster.NameOf(command.Node)}",
        };
    }
}
