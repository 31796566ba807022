using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Clients that each open a topic of the cluster and read it from its beginning. Now and then an administrator removes
/// a topic, which the next reader opens again.
/// </summary>
internal sealed class ClusterTopicWorkload(IClientEnvironment environment, Workload workload)
    : ClientWorkload(environment, workload)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    protected override void StartClient(NodeId node, RandomSource random)
    {
        // One client in three reads one of four topics that a separate protocol publishes: views (Membership),
        // incarnations (Lives), liveness or groups. The other clients read any topic of the cluster.
        var topic = random.Below(3) == 0
            ? random.OneOf(Topics.Membership, Topics.Lives, Topics.Liveness, Topics.Groups)
            : ClusterTopic.All[(int)random.Below(ClusterTopic.All.Count)].Name;
        var openRequest = new UseTopic(topic, TopicAct.Open, Cursor: "", Number: 0, Once: "", Timeout);
        // One client in ten removes its topic instead of opening it, but never the three topics below. After a removal
        // the cluster publishes the current view again, which would hide a bug that publishes a view twice.
        var removesTopic = random.Below(10) == 0 && topic is not (Topics.Membership or Topics.Lives or Topics.Audit);
        var firstRequest = removesTopic ? openRequest with { Act = TopicAct.Remove, Number = null } : openRequest;
        new Reader(this, node, random, topic, firstRequest).Start(firstRequest);
    }

    /// <summary>
    /// Once its first request has succeeded, reads the topic from its beginning, one batch of events after another.
    /// After any other answer, it repeats its first request.
    /// </summary>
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
