using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>A <see cref="WaitSummary"/> whose remedies are still structured data instead of text.</summary>
internal sealed record AdvisedWait(string Subject, string Reason, IReadOnlyList<Advice> Remedies)
{
    public WaitSummary Summary => new(Subject, Reason, [.. Remedies.Select(each => each.Remedy)]);
}

/// <summary>
/// A remedy as structured data. The command line shown to people is built from these fields. The simulated operator in
/// tests acts on the same fields, so the invariant L1 (<c>converges</c>) tests the advice that the status shows.
/// </summary>
/// <param name="Subject">
/// The id of a resource, group or ticket. For <see cref="AdviceKind.Edit"/>, it is the arguments of <c>ocf</c>, and for
/// <see cref="AdviceKind.Inquiry"/> the whole command.
/// </param>
/// <param name="Nodes">The names of the nodes in the command.</param>
internal sealed record Advice(AdviceKind Kind, string Subject = "", string Nodes = "")
{
    /// <summary>The operator's action, if the kind is <see cref="AdviceKind.Order"/>.</summary>
    public OperatorAction Action { get; private init; }

    /// <inheritdoc cref="Remedy.Condition"/>
    public string Condition { get; init; } = "";

    /// <summary>The nodes on which the operator must first stop the resource by hand, as the condition says.</summary>
    public NodeSet StopByHand { get; init; }

    public Remedy Remedy => new(Condition, Command);

    public string Command => Kind switch
    {
        AdviceKind.Start => "systemctl start ocf",
        AdviceKind.Fence => $"ocf fence {Nodes}",
        AdviceKind.Confirm => $"ocf fence confirm {Nodes}",
        AdviceKind.Recover => $"ocf cluster recover --lost {Nodes}",
        AdviceKind.Arm => "ocf fence arm",
        AdviceKind.Grant => $"ocf ticket grant {Subject}",
        AdviceKind.Edit => $"ocf {Subject}",
        AdviceKind.Cancel => $"ocf database cancel {Subject}",
        AdviceKind.Undo => $"ocf database undo-upgrade {Subject}",
        AdviceKind.Order when Subject == "" => $"ocf node {OperatorActionKind.Of(Action).Word} {Nodes}",
        AdviceKind.Order => $"ocf resource {OperatorActionKind.Of(Action).Word} {Subject} {Nodes}".TrimEnd(),
        _ => Subject,
    };

    /// <summary>Creates the advice to give a command about a resource or, without a subject, about a node.</summary>
    public static Advice AdviseCommand(OperatorAction action, string subject, string node = "") =>
        new(AdviceKind.Order, subject, node) { Action = action };
}

/// <summary>The kind of command that an <see cref="Advice"/> recommends.</summary>
internal enum AdviceKind
{
    /// <summary>Starts the daemon on a node.</summary>
    Start,

    /// <summary>Fences a node.</summary>
    Fence,

    /// <summary>Confirms by hand that a node is off.</summary>
    Confirm,

    /// <summary>Recovers the cluster without its permanently lost nodes.</summary>
    Recover,

    /// <summary>Arms fencing again after it was disarmed.</summary>
    Arm,

    /// <summary>Grants a ticket to this site.</summary>
    Grant,

    /// <summary>Cancels a database procedure.</summary>
    Cancel,

    /// <summary>Undoes a database upgrade.</summary>
    Undo,

    /// <summary>A command that edits the configuration.</summary>
    Edit,

    /// <summary>A command about a resource or a node.</summary>
    Order,

    /// <summary>The operator must find out more, or fill something in.</summary>
    Inquiry,
}
