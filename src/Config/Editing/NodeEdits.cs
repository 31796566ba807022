using System.Text;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Edits the text of a cluster file at the request of a running node: adds or removes a node, gives it its vote, sets
/// the key files, or preserves the modes that commands have set.
/// </summary>
internal static class NodeEdits
{
    public static FileEdited HandleRequest(EditFile request)
    {
        var text = Encoding.UTF8.GetString(request.Content.Bytes.Span);
        var fault = default(EditFault);
        var edited = request switch
        {
            EditInNode add => new AddNode(ToNodeConfiguration(add), add.Node.Id.Index).Change(text, out fault),
            EditInVote vote => new SetVotes([vote.Node], "1").Change(text, out fault),
            EditOutNode remove => new RemoveNode(remove.Node).Change(text, out fault),
            EditKeys keys => new SetKeyFiles(keys.Key, keys.PreviousKey).Change(text, out fault),
            KeepModes modes =>
                CommandedModes.RemoveStaleMarkers(
                    CommandedModes.PreserveModes(Encoding.UTF8.GetString(modes.Running.Bytes.Span), text)),
            _ => throw new InvariantViolation($"{request.GetType().Name} is no known edit"),
        };
        return new FileEdited(request.Id, new Payload(Encoding.UTF8.GetBytes(edited ?? "")), fault?.Text ?? "");
    }

    private static NodeConfiguration ToNodeConfiguration(EditInNode add) =>
        new(add.Node.Name, Address: add.Node.Addresses is [var first, ..] ? first : "", Port: add.Node.Port)
        {
            FurtherAddresses = [.. add.Node.Addresses.Skip(1)], Zone = add.Zone, Votes = add.HasVote ? 1 : 0,
        };
}
