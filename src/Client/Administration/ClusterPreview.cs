using System.Text;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Client;

/// <summary>
/// Dry runs, which return the steps that the cluster would take given what its members run now. Only administrators may
/// use them.
/// </summary>
/// <exception cref="RequestRefusedException">A name is wrong, or the node runs an earlier release.</exception>
/// <exception cref="OutcomeUnknownException">There is no quorum, or a member does not answer.</exception>
/// <exception cref="NodeUnavailableException">No node answers on this machine.</exception>
public sealed class ClusterPreview : IClusterPreview
{
    private readonly INodeLink _link;

    internal ClusterPreview(INodeLink link) => _link = link;

    /// <summary>Returns the steps that the cluster would take after an operator's command.</summary>
    public Task<IReadOnlyList<PreviewStep>> CommandAsync(
        ClusterCommand command, CancellationToken cancellation = default)
    {
        var request = command.ToRequest();
        return GetStepsAsync(new PreviewCommand(request.Action, request.Node, request.Subject), cancellation);
    }

    /// <summary>Returns the steps that the cluster would take if another node were fenced.</summary>
    public Task<IReadOnlyList<PreviewStep>> LossAsync(string node, CancellationToken cancellation = default) =>
        GetStepsAsync(new PreviewLoss(node), cancellation);

    /// <summary>
    /// Returns the steps that the cluster would take if a node attribute or ticket had the given value. Null removes
    /// the attribute or revokes the ticket.
    /// </summary>
    public Task<IReadOnlyList<PreviewStep>> AttributeAsync(
        AttributeName name, string? value, CancellationToken cancellation = default) =>
        GetStepsAsync(new PreviewAttribute(name.Key, value), cancellation);

    /// <summary>The configuration and state of the cluster as a CIB, which <c>ocf simulate</c> reads.</summary>
    public async Task<string> GetCibAsync(CancellationToken cancellation = default)
    {
        var (parts, _) = await _link.CallAsync<CibPart>(new GetCib(), cancellation).ConfigureAwait(false);
        var xml = new List<byte>();
        foreach (var part in parts) xml.AddRange(part.Xml.Bytes.Span);
        return xml.Count > 0
            ? Encoding.UTF8.GetString(xml.ToArray())
            : throw new OutcomeUnknownException(Previewed.NotKnown);
    }

    /// <summary>Sends a request and joins the parts of its answer, whatever the outcome.</summary>
    internal async Task<Previewed> ReadAsync(PreviewRequest request, CancellationToken cancellation)
    {
        var (parts, _) = await _link.CallAsync<Previewed>(request, cancellation).ConfigureAwait(false);
        return parts[0] with { Steps = [.. parts.SelectMany(part => part.Steps)] };
    }

    private async Task<IReadOnlyList<PreviewStep>> GetStepsAsync(PreviewRequest request, CancellationToken cancellation)
    {
        var answer = await ReadAsync(request, cancellation).ConfigureAwait(false);
        return answer.Outcome switch
        {
            OperatorOutcome.Done => answer.Steps,
            OperatorOutcome.Refused => throw new RequestRefusedException(answer.Why) { IsNotFound = true },
            _ => throw new OutcomeUnknownException(answer.Why),
        };
    }
}
