using System.Collections.Immutable;
using Ocf.Locks;

namespace Ocf.Tests.Locks;

/// <summary>
/// What the documentation of the VAXcluster says of the locks of one name, as a table and rules over plain values. It
/// shares nothing with the code that it judges.
/// </summary>
/// <param name="Held">By lock: the mode that it has.</param>
/// <param name="Wanted">By lock: the mode that it waits for.</param>
/// <param name="Converting">Locks that wait for another mode, the first one first.</param>
/// <param name="Waiting">Locks that wait for their first mode.</param>
internal sealed record LockModel(
    ImmutableArray<LockMode?> Held,
    ImmutableArray<LockMode?> Wanted,
    ImmutableList<int> Converting,
    ImmutableList<int> Waiting)
{
    /// <summary>Rows: the mode that is granted. Columns: the mode that is requested.</summary>
    private static readonly string[] Table =
    [
        //      NL  CR  CW  PR  PW  EX
        /* NL */ " yes yes yes yes yes yes",
        /* CR */ " yes yes yes yes yes no ",
        /* CW */ " yes yes yes no  no  no ",
        /* PR */ " yes yes no  yes no  no ",
        /* PW */ " yes yes no  no  no  no ",
        /* EX */ " yes no  no  no  no  no ",
    ];

    public static LockModel Of(int locks) => new(
        [.. Enumerable.Repeat<LockMode?>(null, locks)], [.. Enumerable.Repeat<LockMode?>(null, locks)], [], []);

    public static bool AreCompatible(LockMode granted, LockMode requested) =>
        Table[(int)granted].Substring(1 + 4 * (int)requested, 3) == "yes";

    /// <summary>Equal for equal states.</summary>
    public string Key => string.Join(
        '/', string.Join(',', Held), string.Join(',', Wanted), string.Join(',', Converting), string.Join(',', Waiting));

    /// <summary>Null if the client may not ask that now.</summary>
    public (LockModel Next, string Told)? Do(LockStep step)
    {
        var (kind, at, mode) = step;
        if (kind is "ask" or "try") return Wanted[at] is null ? Ask(at, mode, kind == "try") : null;
        if (kind == "cancel") return Wanted[at] is null ? null : Cancelled(at).Regrant("cancelled");
        if (Held[at] is null && Wanted[at] is null) return null;
        var released = Cancelled(at);
        return (released with { Held = released.Held.SetItem(at, null) }).Regrant("released");
    }

    private (LockModel, string) Ask(int at, LockMode mode, bool isTry)
    {
        var isConversion = Held[at] is not null;
        var isFree = IsFree(at, mode);
        if (isConversion ? isFree : isFree && Converting.IsEmpty && Waiting.IsEmpty)
            return (this with { Held = Held.SetItem(at, mode) }).Regrant("granted");
        if (isTry) return (this, "busy");
        if (!isConversion)
            return (this with { Wanted = Wanted.SetItem(at, mode), Waiting = Waiting.Add(at) }, "waiting");
        foreach (var other in Converting)
            if (!AreCompatible(Held[at]!.Value, Wanted[other]!.Value))
                return (this, "deadlock");
        return (this with { Wanted = Wanted.SetItem(at, mode), Converting = Converting.Add(at) }, "waiting");
    }

    private LockModel Cancelled(int at) => this with
    {
        Wanted = Wanted.SetItem(at, null), Converting = Converting.Remove(at), Waiting = Waiting.Remove(at),
    };

    /// <summary>Conversions first, each in its turn; then new locks, while no conversion waits.</summary>
    private (LockModel, string) Regrant(string told)
    {
        var now = this;
        while (true)
        {
            var queue = now.Converting.IsEmpty ? now.Waiting : now.Converting;
            if (queue.IsEmpty || !now.IsFree(queue[0], now.Wanted[queue[0]]!.Value)) return (now, told);
            var (next, mode) = (queue[0], now.Wanted[queue[0]]);
            now = now.Cancelled(next) with { Held = now.Held.SetItem(next, mode) };
            told += $" {next}={mode}";
        }
    }

    private bool IsFree(int at, LockMode mode)
    {
        for (var i = 0; i < Held.Length; i++)
            if (i != at && Held[i] is { } held && !AreCompatible(held, mode))
                return false;
        return true;
    }
}

/// <summary>One thing that a client does with one lock.</summary>
internal readonly record struct LockStep(string Kind, int Lock, LockMode Mode)
{
    public static IEnumerable<LockStep> All(int locks) =>
        from at in Enumerable.Range(0, locks)
        from step in Enum.GetValues<LockMode>()
            .SelectMany(mode => new[] { new LockStep("ask", at, mode), new LockStep("try", at, mode) })
            .Append(new LockStep("cancel", at, default)).Append(new LockStep("release", at, default))
        select step;
}
