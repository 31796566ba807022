namespace Ocf.Resources;

/// <summary>How the cluster responds when an action of a resource fails (<c>on-fail</c>), for each action.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FailurePolicy(
    OnFail Start = OnFail.Restart,
    OnFail Monitor = OnFail.Restart,
    OnFail Promote = OnFail.Restart,
    OnFail Demote = OnFail.Restart,
    OnFail Stop = OnFail.Fence)
{
    public static FailurePolicy Default { get; } = new();

    /// <summary>The actions whose response differs from the default.</summary>
    public IEnumerable<(string Action, OnFail Response)> Special => ResponsesByAction.Except(Default.ResponsesByAction);

    private (string Action, OnFail Response)[] ResponsesByAction =>
        [("start", Start), ("monitor", Monitor), ("promote", Promote), ("demote", Demote), ("stop", Stop)];

    /// <summary>Whether any action has the given response.</summary>
    public bool Has(OnFail response) =>
        Start == response || Monitor == response || Promote == response || Demote == response || Stop == response;
}
