using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The single timer on which the head of a view, the member to which the others report, resends its unanswered
/// requests.
/// </summary>
internal sealed class ResendTimer(ManagerView view)
{
    private ViewId _armedForView;

    public bool IsArmed { get; private set; }

    /// <summary>Starts the timer, which expires after one token, unless it runs already for the current view.</summary>
    public void Arm(Effects effects)
    {
        if (view.Current is not { } current || (IsArmed && _armedForView == current.Id)) return;
        Invariant.That(view.IsHead);
        IsArmed = true;
        _armedForView = current.Id;
        effects.After(view.Configuration.Timing.Token, new AskAgainDue(current.Id));
    }

    /// <summary>Handles the expiry of the timer.</summary>
    /// <returns>The current view, if the timer belongs to it and this node still heads it; otherwise null.</returns>
    public View? OnDue(AskAgainDue due)
    {
        if (due.View != _armedForView) return null;
        Invariant.That(IsArmed);
        IsArmed = false;
        return due.View == view.Id && view.IsHead ? view.Current : null;
    }
}
