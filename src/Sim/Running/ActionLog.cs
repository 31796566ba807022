namespace Ocf.Sim;

/// <summary>
/// The actions that a run performed, in order. A repeating step can produce very many, so only the first ones are kept,
/// and <see cref="IsTruncated"/> shows that there were more.
/// </summary>
internal sealed class ActionLog
{
    private const int MaxActions = 10_000;

    private readonly List<Deed> _actions = [];

    public IReadOnlyList<Deed> Actions => _actions;

    public bool IsTruncated { get; private set; }

    /// <summary>
    /// If set, receives the actions instead of this log. Used when several stages share the log of one run.
    /// </summary>
    public Action<Deed>? ForwardTo { get; init; }

    public void Add(Deed action)
    {
        if (ForwardTo is not null) ForwardTo(action);
        else if (_actions.Count < MaxActions) _actions.Add(action);
        else IsTruncated = true;
    }
}
