using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Sim;

/// <summary>From which nodes operators have ever ordered each group away. A later order takes nothing back.</summary>
internal sealed class OrdersGiven(ClusterConfiguration cluster)
{
    private readonly NodeSet[] _off = new NodeSet[cluster.Groups.Count];
    private NodeSet _emptied;

    public NodeSet Off(int group) => _off[group] | _emptied;

    /// <param name="subject">The index of a group or of a resource, as the action has it.</param>
    public void Add(OperatorAction action, NodeId node, int subject)
    {
        if (OperatorActionKind.Of(action).Subject == OperatorSubject.Resource)
            subject = cluster.FindGroupWith(cluster.Resources[subject].Id);
        switch (action)
        {
            case OperatorAction.Standby or OperatorAction.Leave or OperatorAction.Lock:
                _emptied += node;
                break;
            case OperatorAction.Ban:
                _off[subject] += node;
                break;
            case OperatorAction.Move:
                _off[subject] |= cluster.AllNodes - node;
                break;
            case OperatorAction.Disable or OperatorAction.Restart or OperatorAction.Reload:
                _off[subject] = cluster.AllNodes;
                break;
        }
    }
}
