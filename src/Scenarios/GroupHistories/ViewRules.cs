namespace Ocf.Scenarios;

/// <summary>The rules for the views of a group, such as self-inclusion and virtual synchrony.</summary>
/// <remarks>
/// A checker applies these rules to the recorded history of a process group. Each handler returns a violation, or null.
/// <c>OnView</c> runs when a process installs a view, and has three arguments:
/// <list type="bullet">
/// <item><c>process</c>: the process, whose <c>View</c> is still the previous one. It formats as its name.</item>
/// <item><c>view</c>: the new view, whose <c>Installations</c> list the processes that installed it earlier.</item>
/// <item><c>entry</c>: the history's record of what this process was notified of.</item>
/// </list>
/// </remarks>
internal static class ViewRules
{
    public static GroupRule SelfInclusion { get; } = new("self-inclusion", "a process is a member of its views")
    {
        OnView = (process, view, entry) => entry.Members.Contains(entry.Process)
            ? null
            : $"{process} is told of {view}, and is not in it",
    };

    public static GroupRule SameMembers { get; } = new("same-members", "a view has the same members for all processes")
    {
        OnView = (process, view, entry) =>
            entry.Members.All(view.Members.Contains) && view.Members.All(entry.Members.Contains)
                ? null
                : $"{process} is told other members of {view} than {view.Installations[0].Process} is",
    };

    public static GroupRule LocalMonotonicity { get; } = new("local-monotonicity", "the views of a process only grow")
    {
        OnView = (process, view, _) => process.View is { } previousView && previousView.Number >= view.Number
            ? $"{process} is told of {view} after {previousView}"
            : null,
    };

    public static GroupRule InitialView { get; } = new("initial-view", "a process has a view before its first message")
    {
        OnSent = CheckHasView,
        OnDelivered = (process, _) => CheckHasView(process),
    };

    public static GroupRule TransitionalSet { get; } = new(
        "transitional-set", "a process knows which members come from its own view")
    {
        OnView = (process, view, entry) =>
        {
            // The transitional set lists the members that come to the new view from the same previous view as the
            // process. It is null if the process was given none.
            var transitionalSet = entry.Together;

            // A member of the transitional set must be in the new view and, unless it is the process itself, in the
            // previous one.
            bool WasInPreviousView(string name) => process.View?.Members.Contains(name) == true;
            var wronglyListed = transitionalSet?.FirstOrDefault(name =>
                !view.Members.Contains(name) || (name != $"{process}" && !WasInPreviousView(name)));
            if (wronglyListed is not null)
                return $"{process} is told that {wronglyListed} comes to {view} with it, and it was not in both views";

            // Two processes must list each other exactly if they come from the same view.
            foreach (var (other, previousView, otherTransitionalSet) in view.Installations)
            {
                var comeFromSameView = previousView is not null && previousView == process.View;
                // A process that was given no transitional set cannot be wrong about it.
                var isProcessWrong =
                    transitionalSet is not null && transitionalSet.Contains($"{other}") != comeFromSameView;
                var isOtherWrong =
                    otherTransitionalSet is not null && otherTransitionalSet.Contains($"{process}") != comeFromSameView;
                if (isProcessWrong || isOtherWrong)
                    return $"{process} and {other} come to {view} from "
                        + $"{(comeFromSameView ? "the same view" : "different views")}, and one of them is "
                        + $"told otherwise";
            }

            return null;
        },
    };

    public static GroupRule VirtualSynchrony { get; } = new(
        "virtual-synchrony", "processes that go from one view to the next together were told the same in the first")
    {
        OnView = (process, view, _) =>
        {
            if (process.View is not { } previousView) return null;

            // Compare with the first process that came from the same previous view (Last). All later ones were compared
            // with that process too.
            var other = view.Installations.Find(installation => installation.Last == previousView).Process;
            if (other is null) return null;

            // Only unreliable messages may reach one of the two processes and not the other.
            var message = previousView.Messages.Find(each => each.Level >= GroupLevel.Reliable
                && each.WasDeliveredTo(process) != each.WasDeliveredTo(other));
            if (message is null) return null;
            var (receiver, nonReceiver) = message.WasDeliveredTo(process) ? (process, other) : (other, process);
            return $"{receiver} and {nonReceiver} go from {previousView} to {view}, and only {receiver} was "
                + $"told {message}";
        },
    };

    private static string? CheckHasView(TrackedProcess process) =>
        process.View is null ? $"{process} sends or is told something before its first view" : null;
}
