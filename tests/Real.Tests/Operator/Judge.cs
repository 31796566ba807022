namespace Ocf.Tests.Operator;

/// <summary>Holds the agents' journal against what commands and their dry runs have said.</summary>
internal sealed class Judge(Site site)
{
    /// <summary>False for a hold that may have been set, or may have ended.</summary>
    private readonly Dictionary<Hold, bool> _isCertain = new() { [new(HoldKind.Revoke, "mail")] = true };

    private int _judged;

    /// <summary>What ran when the turn began.</summary>
    public Services Before { get; private set; } = Services.None;

    /// <summary>What the agents have done since.</summary>
    public Act[] Acts => site.Journal[_judged..];

    /// <summary>All that may be in force.</summary>
    public Hold[] Holds => [.. _isCertain.Keys.OrderBy(each => $"{each}", StringComparer.Ordinal)];

    public static void CheckExitCode(Entry entry, Outcome end)
    {
        Assert.True(end.ExitCode != Cli.ExitCode.InternalError, $"'{entry}' has met an internal error");
        Assert.True(
            end.ExitCode != 0 || entry.Sets?.IsReachedIn(end.Now) != false,
            $"'{entry}' exits with 0 while these run: {end.Now}");
    }

    /// <summary>For a command that has waited, and that no other one has disturbed.</summary>
    public void CheckPromise(Entry entry, Outcome end, Act[]? foreseen)
    {
        CheckExitCode(entry, end);
        if (end.ExitCode != 0) return;
        if (Array.Find(Holds, hold => _isCertain[hold] && entry.FallsShortUnder(hold)) is { } kept)
            Assert.Fail($"'{entry}' exits with 0 while '{kept}' keeps it from taking effect");
        Assert.True(entry.Promise(end), $"'{entry}' exits with 0, and has not done it; these run: {end.Now}");
        if (entry.Settles && foreseen is not null && end.Before.After(foreseen) is var due)
            Assert.True(due.ServesAs(end.Now), $"'{entry}' exits with 0 while {end.Now} run; its dry run said {due}");
    }

    /// <summary>Whether all that the dry run has announced has come about.</summary>
    public bool HasReached(Act[] foreseen) => Before.After(foreseen).ServesAs(Before.After(Acts))
        && !foreseen.Any(step => step.EndsDaemon && site.Running.Contains(step.Node));

    /// <param name="daemons">Those that ran before the command.</param>
    public void CheckOutages(Entry entry, Act[] foreseen, string[] daemons)
    {
        var now = Before;
        foreach (var act in Acts)
        {
            var next = now.After(act);
            var isOutage = act.Action != "promote" && !next.All.IsSupersetOf(now.All) && !MayBeFoundAnew(entry, act);
            Assert.True(
                !isOutage || foreseen.Any(step => step == act || (step.CutsPower && step.Node == act.Node)),
                $"'{entry}' has led to '{act}', and its dry run said only [{string.Join(", ", foreseen)}]");
            now = next;
        }

        foreach (var node in daemons.Except(site.Running))
            Assert.True(
                foreseen.Any(step => step.EndsDaemon && step.Node == node),
                $"'{entry}' has ended the daemon of {node}, and its dry run said only [{string.Join(", ", foreseen)}]");
    }

    /// <summary>What holds in every turn, whatever was typed and however it has ended.</summary>
    public void CheckSafety(params IReadOnlyList<Entry> typed) => CheckSafety(Acts, typed);

    /// <summary>Judges the rest of the turn, and notes what its commands have set and ended.</summary>
    public void EndTurn(params IReadOnlyList<(Entry Entry, Outcome End)> typed)
    {
        var acts = Acts;
        typed = [.. typed.Where(each => !each.End.IsRefused)];
        CheckSafety(acts, [.. typed.Select(each => each.Entry)]);
        (Before, _judged) = (Before.After(acts), _judged + acts.Length);
        foreach (var (entry, end) in typed)
        foreach (var hold in Holds.Where(each => MayEnd(entry, each)))
            if (end.IsInForce && entry.Ends(hold)) _isCertain.Remove(hold);
            else _isCertain[hold] = false;
        foreach (var (entry, end) in typed)
            if (entry.Sets is { } hold)
                _isCertain[hold] = _isCertain.GetValueOrDefault(hold)
                    || (end.IsInForce && !typed.Any(other => MayEnd(other.Entry, hold)));
    }

    /// <summary>Commands about a resource or node end when it is deleted.</summary>
    public void Forget(Func<Hold, bool> isGone)
    {
        foreach (var hold in Holds.Where(isGone)) _isCertain.Remove(hold);
    }

    /// <summary>
    /// An old file can replace an unmanaged resource by a new one for the same service. Only its probe shows that it
    /// runs, so no dry run can announce its stop.
    /// </summary>
    private bool MayBeFoundAnew(Entry entry, Act act) =>
        Holds.Any(hold => hold.Kind == HoldKind.Unmanage && hold.Forbids(act) && entry.Loosens(hold));

    private static bool MayEnd(Entry entry, Hold hold) => entry.Ends(hold) || entry.Loosens(hold);

    private void CheckSafety(Act[] acts, IReadOnlyList<Entry> typed)
    {
        var holds = Holds.Where(hold => _isCertain[hold] && !typed.Any(entry => MayEnd(entry, hold))).ToList();
        var now = Before;
        foreach (var act in acts)
        {
            now = now.After(act);
            Assert.True(now.Serving(act.Service).Count() < 2, $"{act.Service} runs twice: {now}");
            Assert.True(
                act.Action != "fence" || typed.Any(entry => entry.Fences == act.Node),
                $"the healthy node {act.Node} was fenced");
            if (holds.Find(hold => hold.Forbids(act)) is { } broken)
                Assert.Fail($"'{act}' although a command has set '{broken}', and none has ended that");
        }
    }
}
