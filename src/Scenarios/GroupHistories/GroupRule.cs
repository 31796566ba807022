namespace Ocf.Scenarios;

/// <summary>
/// A property of group communication (paper 4.3.3), after the survey of Chockler, Keidar and Vitenberg. Each of its
/// functions looks at one more event before the event counts, and says as a sentence what is wrong with it, or null.
/// </summary>
/// <param name="Id">As reports and commands name it.</param>
public sealed record GroupRule(string Id, string Sentence)
{
    internal Func<SeenProcess, SeenView, GroupViewEntry, string?> OnView { get; init; } = (_, _, _) => null;

    internal Func<SeenProcess, string?> OnSent { get; init; } = _ => null;

    internal Func<SeenProcess, SeenMessage, string?> OnDelivered { get; init; } = (_, _) => null;

    /// <summary>The process has a later view than this one, whether it was in it or not.</summary>
    internal Func<SeenProcess, SeenView, string?> OnPassed { get; init; } = (_, _) => null;

    /// <summary>Nothing more happens in the view.</summary>
    internal Func<SeenView, string?> OnViewOver { get; init; } = _ => null;

    public override string ToString() => Id;
}
