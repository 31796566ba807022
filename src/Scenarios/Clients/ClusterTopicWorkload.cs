using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Clients that each open a topic of the cluster and read it from its beginning. Now and then an administrator removes
/// a topic, which the next reader opens again.
/// </summary>
internal sealed class ClusterTopicWorkload(IClientEnvironment stage, Workload workload)
    : ClientWorkload(stage, workload)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    protected override void StartClient(NodeId node, RandomSource random)
    {
        // One client in three reads a topic about views, incarnations (Lives), liveness or groups, which a separate
        // protocol publishes. The others read any topic of the cluster.
        var topic = random.Below(3) == 0
            ? random.OneOf(Topics.Membership, Topics.Lives, Topics.Liveness, Topics.Groups)
            : ClusterTopic.All[(int)random.Below(ClusterTopic.All.Count)].Name;
        var openRequest = new UseTopic(topic, TopicAct.Open, Cursor: "", Number: 0, Once: "", Timeout);
        // One client in ten removes its topic, unless that topic is exempt. After a removal the cluster publishes the
        // current view again, and that repetition would hide a view that is wrongly published twice.
        var removesTopic = random.Below(10) == 0 && topic is not (Topics.Membership or Topics.Lives or Topics.Audit);
        var firstRequest = removesTopic ? openRequest with { Act = TopicAct.Remove, Number = null } : openRequest;
        new Reader(this, node, random, topic, firstRequest).Start(firstRequest);
    }

    /// <summary>Reads on after each batch of events, and repeats its first request after any other answer.</summary>
    private sealed class Reader(
        ClusterTopicWorkload workload, NodeId node, RandomSource random, string topic, UseTopic firstRequest)
        : ChainingClient(workload, node, random)
    {
        protected override ClientRequest NextRequest(ClientAnswer answer) => answer switch
        {
            EventsTold response => new ReadEvents(topic, response.Last, Subjects: []),
            StateChanged { Result.Outcome: StateOutcome.Done } => new ReadEvents(topic, After: 0, Subjects: []),
            _ => firstRequest,
        };
    }
}
