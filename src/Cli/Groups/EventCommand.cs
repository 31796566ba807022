using System.CommandLine;
using Ocf.Client;
using Ocf.Events;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf event</c>: publishes events to topics, and prints them (paper 4.8.3). A topic is a named stream of numbered
/// events. A cursor is a named reading position that the cluster stores, so that a reader can resume.
/// </summary>
internal static class EventCommand
{
    public static Command Create(Terminal terminal)
    {
        var topic = new Argument<string>("TOPIC") { Description = "Its name" };
        var number = new Argument<ulong>("NUMBER") { Description = "That of the event" };
        var cursor = new Argument<string>("CURSOR") { Description = "Its name" };
        return new Command("event", "Publish and read the events of topics")
        {
            ClientCommand.Create("create", "Make a topic, so that other users than administrators can publish", [topic],
                (parsed, cluster, stop) => cluster.Topic(parsed.GetRequiredValue(topic)).CreateAsync(stop)),
            CreatePublishCommand(topic),
            CreateReadCommand(terminal),
            CreateTopicsCommand(terminal),
            ClientCommand.Create("clear", "Drop one event", [topic, number], (parsed, cluster, stop) =>
                cluster.Topic(parsed.GetRequiredValue(topic)).ClearAsync(parsed.GetRequiredValue(number), stop)),
            ClientCommand.Create("forget", "Remove a cursor", [topic, cursor], (parsed, cluster, stop) =>
                cluster.Topic(parsed.GetRequiredValue(topic)).ForgetAsync(parsed.GetRequiredValue(cursor), stop)),
            ClientCommand.Create("remove", "Drop all events and cursors of a topic", [topic], (parsed, cluster, stop) =>
                cluster.Topic(parsed.GetRequiredValue(topic)).RemoveAsync(stop)),
            ClientCommand.Create("unlink", "Give the name to a new topic; present readers keep the old one", [topic],
                (parsed, cluster, stop) => cluster.Topic(parsed.GetRequiredValue(topic)).UnlinkAsync(stop)),
        };
    }

    private static Command CreateTopicsCommand(Terminal terminal)
    {
        var command = new Command("topics", "Print the topics of the cluster, with the schema of their lines");
        command.SetAction(parsed =>
        {
            foreach (var (name, occasion, schema, isSecret, _) in ClusterTopic.All)
                terminal.Output.WriteLine($"{name}: {occasion}{(isSecret ? "; for administrators" : "")}\n  {schema}");
        });
        return command;
    }

    private static Command CreatePublishCommand(Argument<string> topic)
    {
        var text = new Argument<string>("TEXT") { Description = "What has happened" };
        var subject = CreateOption<string>("--subject", "TEXT", "What readers can filter by, as in disk/full");
        var priority = CreateOption<int?>("--priority", "0..3", "0 is the highest, and is kept longest (default: 3)");
        var retention = CreateOption<int?>("--retention", "SECONDS", "Drop the event after this time");
        return ClientCommand.Create("publish", "Add an event to a topic", [topic, text], (parsed, cluster, stop) =>
        {
            var newEvent = new NewEvent(parsed.GetRequiredValue(text))
            {
                Subject = parsed.GetValue(subject) ?? "",
                Priority = parsed.GetValue(priority) ?? Topics.LowestPriority,
                Retention = parsed.GetValue(retention) is { } seconds ? TimeSpan.FromSeconds(seconds) : null,
                Publisher = Environment.UserName,
            };
            return cluster.Topic(parsed.GetRequiredValue(topic)).PublishAsync(newEvent, stop);
        }).With(subject, priority, retention);
    }

    private static Command CreateReadCommand(Terminal terminal)
    {
        var topics = new Argument<string[]>("TOPIC")
        {
            Description = "Its name; the events of several topics come in one order",
            Arity = ArgumentArity.OneOrMore,
        };
        var after = CreateOption<ulong?>(
            "--after", "NUMBER", "Begin after that event; 0 for all that are kept (default: new ones only)");
        var cursor = CreateOption<string>("--cursor", "NAME", "Resume where the last reader with this name stopped");
        var subjects =
            CreateOption<string[]>("--subject", "FILTER", "Only such subjects, as in 'disk/*'; can be repeated");
        var priority = CreateOption<int?>("--priority", "0..3", "Only this priority and higher ones; 0 is the highest");
        var isLong = new Option<bool>("--long") { Description = "Also print time, publisher, priority and subject" };
        var command = ClientCommand.CreateLongRunning(
            "read", "Print the events of a topic, until the command is stopped", [topics],
            async (parsed, cluster, stop) =>
            {
                var names = parsed.GetRequiredValue(topics);
                var subscription = new Subscription
                {
                    OtherTopics = names[1..],
                    After = parsed.GetValue(after),
                    Cursor = parsed.GetValue(cursor) ?? "",
                    Subjects = parsed.GetValue(subjects) ?? [],
                    Priority = parsed.GetValue(priority),
                };
                // One subscription reads all topics: it is opened on the first, and lists the rest as OtherTopics.
                await foreach (var topicEvent in cluster.Topic(names[0]).ReadAsync(subscription, stop))
                {
                    var topicLabel = names.Length > 1 ? $"{topicEvent.Topic} " : "";
                    Print(topicEvent, topicLabel, parsed.GetValue(isLong), terminal);
                }

                return ExitCode.Success;
            });
        return command.With(after, cursor, subjects, priority, isLong);
    }

    private static Option<T> CreateOption<T>(string name, string helpName, string description) =>
        new(name) { HelpName = helpName, Description = description };

    private static void Print(TopicEvent topicEvent, string topicPrefix, bool isLong, Terminal terminal)
    {
        // Missed counts the events before this one that the cluster dropped before they were read.
        if (topicEvent.Missed > 0)
            terminal.Output.WriteLine($"{topicPrefix}({HumanFormat.Count((long)topicEvent.Missed, "event")} not kept)");
        var header =
            $" {topicEvent.At:u} {topicEvent.Publisher}@{topicEvent.Node} p{topicEvent.Priority} {topicEvent.Subject}"
                .TrimEnd();
        var text = topicEvent.IsBinary ? $"base64:{Convert.ToBase64String(topicEvent.Data.Span)}" : topicEvent.Text;
        terminal.Output.WriteLine($"{topicPrefix}{topicEvent.Number}{(isLong ? header : "")}: {text}");
        terminal.Output.Flush();
    }
}
