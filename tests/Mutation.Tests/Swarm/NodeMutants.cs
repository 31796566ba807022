namespace Ocf.Tests;

/// <summary>Mistakes in the node services and in the host below them.</summary>
internal static class NodeMutants
{
    private const string Liveness = "Nodes/Liveness/HeartbeatLiveness.cs";
    private const string Link = "Nodes/Communication/Link.cs";
    private const string Agreement = "Nodes/Membership/AgreementProtocol.cs";
    private const string Promise = "Nodes/Membership/AcceptorState.cs";
    private const string Quorum = "Nodes/Quorum/NodeQuorum.cs";
    private const string Host = "Hosting/NodeHost.cs";

    public static IReadOnlyList<SwarmMutant> All { get; } =
    [
        new("a-stalled-node-suspects-its-peers", "liveness", Liveness,
            "_failureDetector.DiscountStall(timerDelay);",
            "if (!ON) _failureDetector.DiscountStall(timerDelay);",
            "The time for which the node itself stood still counts as silence of its peers.") { Escapes = true },
        new("a-departed-node-never-returns", "liveness", Liveness,
            "_failureDetector.Lossy.Contains(from));",
            "_failureDetector.Lossy.Contains(from)) with { HasDeparted = ON && peer.HasDeparted };",
            "That a node has left is kept when the node starts again."),
        new("messages-for-an-earlier-life-are-taken", "communication", Link,
            "if (data.To != _incarnation || !members.Contains(from)) return;",
            "if ((!ON && data.To != _incarnation) || !members.Contains(from)) return;",
            "The receiver does not look for which of its lives a message is meant.") { Escapes = true },
        new("acknowledgements-of-an-older-stream-count", "communication", Link,
            "|| acknowledge.Stream != outbox.Stream) return;",
            "|| (!ON && acknowledge.Stream != outbox.Stream)) return;",
            "After a lost contact, an old acknowledgement removes new messages that never arrived.")
            { Escapes = true },
        new("early-messages-outlive-their-stream", "communication", Link,
            "            _outOfOrder = null;\n            PeerIncarnation = peerIncarnation;",
            "            if (!ON) _outOfOrder = null;\n            PeerIncarnation = peerIncarnation;",
            "A message that overtook others is kept when its stream ends, and is delivered in the next one.")
            { Escapes = true },
        new("an-epoch-is-promised-twice", "membership", Agreement,
            "if (propose.Epoch <= acceptor.Epoch)",
            "if (ON ? propose.Epoch < acceptor.Epoch : propose.Epoch <= acceptor.Epoch)",
            "A node accepts a second proposal with the epoch that it has promised to another proposer."),
        new("another-life-of-a-member-may-accept", "membership", Agreement,
            "if (proposal.Propose.LifeOf(from) != accept.Incarnation)",
            "if (!ON && proposal.Propose.LifeOf(from) != accept.Incarnation)",
            "A member may start again between the proposal and its answer."),
        new("lives-are-not-remembered", "membership", Promise,
            "IncarnationList.Merge(_lastSeen, propose.Lives);",
            "if (!ON) IncarnationList.Merge(_lastSeen, propose.Lives);",
            "The promise that is written lacks the lives of the members that were agreed on."),
        new("wait-for-all-is-not-passed-on", "quorum", Quorum,
            "waitForAll || node.Configuration.Quorum.WaitForAll)",
            "waitForAll || (!ON && node.Configuration.Quorum.WaitForAll))",
            "The option has an effect only in a two-node cluster."),
        new("a-member-on-an-empty-disk-votes", "quorum", Quorum,
            "|| view.Nodes == _configuredNodes ?",
            "|| ON || view.Nodes == _configuredNodes ?",
            "A member whose disk was replaced votes before it has been told what it may have forgotten.")
            { Escapes = true },
        new("half-of-the-votes-is-enough", "quorum", "Nodes/Quorum/MajorityRule.cs",
            "_votes.Total / 2 + 1;",
            "(_votes.Total + (ON ? 1 : 2)) / 2;",
            "The half is rounded up instead of exceeded, which shows where the number of votes is even."),
        new("messages-do-not-wait-for-the-disk", "host", Host,
            "when _requiredWrite[component] > _lastDurableWrite:",
            "when _requiredWrite[component] > _lastDurableWrite && !(ON && effect.Kind == EffectKind.Send):",
            "What a node says leaves before the writes on which it rests are durable.")
        {
            Also =
            [
                new(Host, "if (_requiredWriteIfOvertaking[component] > _lastDurableWrite)",
                    "if (_requiredWriteIfOvertaking[component] > _lastDurableWrite "
                    + "&& !(ON && effect.Kind == EffectKind.Send))"),
            ],
        },
        new("a-raised-event-has-no-cause", "host", Host,
            "var cause = _requiredWrite[component];",
            "var cause = ON ? 0 : _requiredWrite[component];",
            "A component that acts on an event of another one does not wait for the writes of that one.")
            { Escapes = true },
    ];
}
