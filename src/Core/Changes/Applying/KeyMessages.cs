using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>An administrator's request to run one step of a key rotation on a node of this partition.</summary>
[Wire(40, 26), Since(FeatureLevel.KeyRotation)]
internal sealed partial record RunKeyStep([Max(255)] string Node, KeyStep Step) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;

    internal override string? AuditText => Step.Action == KeyAction.Inspect
        ? null
        : $"cluster rotate-key: {(Step.Action == KeyAction.Store ? "store" : "delete")} {Step.File} on {Node}";
}

/// <summary>The answer to a <see cref="RunKeyStep"/>.</summary>
[Wire(40, 27), Since(FeatureLevel.KeyRotation)]
internal sealed partial record KeyStepEnded(KeyResult Result) : ClientAnswer
{
    internal override string AuditOutcome => Result.Error == "" ? "done" : $"not done: {Result.Error}";
}

/// <summary>Passes a <see cref="RunKeyStep"/> on to its node.</summary>
/// <param name="Incarnation">The sender's incarnation. Together with the id it identifies the request.</param>
[Wire(40, 28), Since(FeatureLevel.KeyRotation)]
internal sealed partial record KeyStepWanted(ulong Incarnation, long Id, KeyStep Step) : Message;

/// <summary>The answer to a <see cref="KeyStepWanted"/>.</summary>
[Wire(40, 29), Since(FeatureLevel.KeyRotation)]
internal sealed partial record KeyStepDone(ulong Incarnation, long Id, KeyResult Result) : Message;
