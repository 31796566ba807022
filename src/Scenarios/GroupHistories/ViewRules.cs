namespace Ocf.Scenarios;

/// <summary>The rules for the views of a group, such as self-inclusion and virtual synchrony.</summary>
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
                : $"{process} is told other members of {view} than {view.Arrivals[0].Process} is",
    };

    public static GroupRule LocalMonotonicity { get; } = new("local-monotonicity", "the views of a process only grow")
    {
        OnView = (process, view, _) => process.View is { } last && last.Number >= view.Number
            ? $"{process} is told of {view} after {last}"
            : null,
    };

    public static GroupRule InitialView { get; } = new("initial-view", "a process has a view before its first message")
    {
        OnSent = BeforeAnyView,
        OnDelivered = (process, _) => BeforeAnyView(process),
    };

    public static GroupRule TransitionalSet { get; } = new(
        "transitional-set", "a process knows which members come from its own view")
    {
        OnView = (process, view, entry) =>
        {
            var together = entry.Together;
            // A member of the transitional set must be in the new view and, unless it is the process itself, in the
            // previous one.
            var stranger = together?.FirstOrDefault(name =>
                !view.Members.Contains(name) || (name != $"{process}" && process.View?.Members.Contains(name) != true));
            if (stranger is not null)
                return $"{process} is told that {stranger} comes to {view} with it, and it was not in both views";
            foreach (var (other, last, theirs) in view.Arrivals)
            {
                var isTogether = last is not null && last == process.View;
                // A process that was given no transitional set cannot be wrong about it.
                var isProcessWrong = together is not null && together.Contains($"{other}") != isTogether;
                var isOtherWrong = theirs is not null && theirs.Contains($"{process}") != isTogether;
                if (isProcessWrong || isOtherWrong)
                    return $"{process} and {other} come to {view} from "
                        + $"{(isTogether ? "the same view" : "different views")}, and one of them is told otherwise";
            }

            return null;
        },
    };

    public static GroupRule VirtualSynchrony { get; } = new(
        "virtual-synchrony", "processes that go from one view to the next together were told the same in the first")
    {
        OnView = (process, view, _) =>
        {
            if (process.View is not { } last) return null;
            var other = view.Arrivals.Find(arrival => arrival.Last == last).Process;
            if (other is null) return null;
            var message = last.Messages.Find(each => each.Level >= GroupLevel.Reliable
                && each.WasDeliveredTo(process) != each.WasDeliveredTo(other));
            if (message is null) return null;
            var (had, lacked) = message.WasDeliveredTo(process) ? (process, other) : (other, process);
            return $"{had} and {lacked} go from {last} to {view}, and only {had} was told {message}";
        },
    };

    private static string? BeforeAnyView(SeenProcess process) =>
        process.View is null ? $"{process} sends or is told something before its first view" : null;
}
