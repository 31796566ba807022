using System.CommandLine;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Ocf.Resources;
using Argument = System.CommandLine.Argument;

namespace Ocf.Cli;

/// <summary><c>ocf database</c>: restarts, restores and upgrades a database that runs under Ocf's own agent.</summary>
internal static partial class DatabaseCommand
{
    private static readonly string[] PathKeys = ["bindir", "pgdata", "config", "waldir"];

    public static Command Create(Terminal terminal)
    {
        var time = new Argument<string>("TIME")
        {
            Description = "Such as '2027-01-03 14:05:00+01', latest, lsn:0/5A01C28, xid:7311 or name:RESTORE-POINT",
        };
        var version = new Argument<string>("VERSION") { Description = "The new major version" };
        var paths = new Argument<string[]>("NAME=PATH")
        {
            Description = "Its bindir, pgdata, config or waldir, where the present ones are set or unusual",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var nextPrimary = NodeArgument("The primary afterwards (default: the standby with the least lag)");
        var restoringNode =
            NodeArgument("The node that restores, and is the primary afterwards (default: the primary's)");
        return new Command("database", "Restart, restore and upgrade a PostgreSQL database")
        {
            CreateProcedureCommand(
                "restart", "Restart the standbys one by one, and then switch over", [nextPrimary], terminal,
                parsed => (new(DatabaseTask.Restart), parsed.GetValue(nextPrimary))),
            CreateProcedureCommand(
                "restore", "Go back to a point in time, from a backup and the archive", [time, restoringNode], terminal,
                parsed => (ParseRestoreGoal(parsed.GetRequiredValue(time)), parsed.GetValue(restoringNode))),
            CreateProcedureCommand(
                "undo-restore", "Go back to the data from before the last restore", arguments: [], terminal,
                _ => (DatabaseGoal.RestoreTo(RestoreTarget.SetAside), null)),
            CreateProcedureCommand(
                "upgrade", "Go to a new major version with pg_upgrade, and keep the old data", [version, paths],
                terminal,
                parsed => (ParseUpgradeGoal(parsed.GetRequiredValue(version), parsed.GetValue(paths) ?? []), null)),
            CreateProcedureCommand(
                "undo-upgrade",
                "Go back to the version and the data from before the last upgrade",
                arguments: [],
                terminal,
                _ => (new(DatabaseTask.Undo), null)),
            CreateProcedureCommand(
                "cancel", "End the procedure that is under way", arguments: [], terminal, _ => (null, null)),
        };
    }

    /// <summary>
    /// Parses the TIME argument of <c>restore</c>: an LSN, a transaction id, a restore point or a time.
    /// </summary>
    internal static DatabaseGoal ParseRestoreGoal(string text) => text.Split(':', 2) switch
    {
        ["lsn", var lsn] => DatabaseGoal.RestoreTo(new(RestoreTargetKind.Lsn, ParseLsn(lsn))),
        ["xid", var id] => DatabaseGoal.RestoreTo(new(RestoreTargetKind.Transaction, ParseTransactionId(id))),
        ["name", var name] => Encoding.UTF8.GetByteCount(name) is > 0 and <= RestoreTarget.MaxNameBytes
            ? DatabaseGoal.RestoreTo(new(RestoreTargetKind.RestorePoint, Name: name))
            : throw new CommandFailure(
                ExitCode.Usage, $"the name of a restore point has 1 to {RestoreTarget.MaxNameBytes} bytes"),
        _ => new(DatabaseTask.Restore, ParseTime(text)),
    };

    /// <summary>
    /// Parses a restore time into microseconds since 1970. A time without a zone is refused, because the clocks of the
    /// operator, the node and the server may differ.
    /// </summary>
    internal static long ParseTime(string text)
    {
        if (text == "latest") return DatabaseGoal.Latest;
        var parts = TimestampPattern().Match(text).Groups;
        // Rewrite the zone as +HH:MM, or as Z for UTC. Missing minutes are padded to 00.
        var zone = parts["hours"].Success ? $"{parts["hours"]}:{parts["minutes"].Value.PadLeft(2, '0')}" : "Z";
        if (parts["clock"].Success
            && DateTimeOffset.TryParse(parts["clock"].Value + zone, CultureInfo.InvariantCulture, out var time)
            && time >= DateTimeOffset.UnixEpoch)
            return (time - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;
        throw new CommandFailure(
            ExitCode.Usage,
            $"'{text}' cannot be read; write a time in quotes, with a zone as an offset or as UTC, such as "
            + "'2027-01-03 14:05:00+01', or write latest, lsn:LSN, xid:ID or name:RESTORE-POINT");
    }

    /// <summary>Parses a PostgreSQL log sequence number: its two 32-bit halves in hex, separated by a slash.</summary>
    private static ulong ParseLsn(string text) => text.Split('/') is [var high, var low]
        && uint.TryParse(high, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var upper)
        && uint.TryParse(low, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var lower)
            ? (ulong)upper << 32 | lower
            : throw new CommandFailure(ExitCode.Usage, $"'{text}' is no LSN; write one such as lsn:0/5A01C28");

    private static ulong ParseTransactionId(string text) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var id)
            ? id
            : throw new CommandFailure(ExitCode.Usage, $"'{text}' is no transaction id; write one such as xid:7311");

    private static DatabaseGoal ParseUpgradeGoal(string text, string[] pathAssignments)
    {
        if (!int.TryParse(text, CultureInfo.InvariantCulture, out var version)
            || version is < 1 or > ServerPlace.MaxVersion)
            throw new CommandFailure(ExitCode.Usage, $"'{text}' is no major version; write one such as 18");
        var pathsByKey = new Dictionary<string, string>();
        foreach (var word in pathAssignments)
        {
            // The limit is in UTF-8 bytes, of which a character has at most four.
            const int maxPathLength = ServerPlace.MaxPath / 4;
            if (word.Split('=', 2) is not [var key, ['/', ..] path] || !PathKeys.Contains(key)
                || path.Length > maxPathLength || !pathsByKey.TryAdd(key, path))
                throw new CommandFailure(
                    ExitCode.Usage,
                    $"'{word}': give each of {string.Join(", ", PathKeys)} once, with an absolute path");
        }

        return new(DatabaseTask.Upgrade, Place: ServerPlace.FromParameters(version, pathsByKey.GetValueOrDefault));
    }

    private static Argument<string?> NodeArgument(string description)
    {
        var node = new Argument<string?>("NODE") { Description = description, Arity = ArgumentArity.ZeroOrOne };
        node.CompleteNodes();
        return node;
    }

    /// <summary>
    /// Creates one subcommand. <paramref name="parseGoal"/> returns what the procedure should achieve, or null to
    /// cancel it, and the node that the operator has named, if any.
    /// </summary>
    private static Command CreateProcedureCommand(
        string name, string description, Argument[] arguments, Terminal terminal,
        Func<ParseResult, (DatabaseGoal? Goal, string? Node)> parseGoal)
    {
        var database = new Argument<string?>("DATABASE") { Description = "The id of its resource" };
        database.CompleteResources();
        var socket = LocalNode.SocketOption();
        var dryRun = ChangeCommand.DryRunOption();
        var command = new Command(name, description) { database, socket, dryRun };
        foreach (var argument in arguments) command.Add(argument);
        var noWait = new Option<bool>("--no-wait") { Description = "End once the cluster needs this command no more" };
        // With --no-wait, the command exits as soon as the cluster can finish the procedure without it.
        if (name != "cancel") command.Add(noWait);
        command.SetAction((parsed, stop) =>
        {
            var (goal, node) = parseGoal(parsed);
            var watch = parsed.GetValue(noWait) ? CommandWatch.Detached : CommandWatch.Waiting;
            // The client gives the order a random id each time it sends it.
            var order = new DatabaseOrder(Id: 0, parsed.GetValue(database) ?? "", goal, node ?? "", Watch: watch);
            var client = new DatabaseClient(parsed.GetValue(socket), terminal, stop)
            {
                WaitsForCompletion = watch == CommandWatch.Waiting,
            };
            return ClientCommand.RunAsync(() => client.RunAsync(order, parsed.GetValue(dryRun)), stop);
        });
        return command;
    }

    /// <summary>Matches a date, a time with optional seconds, and a zone: Z, UTC, or an offset like +01:00.</summary>
    [GeneratedRegex(@"^(?<clock>\d{4}-\d\d-\d\d[ T]\d\d:\d\d(:\d\d(\.\d+)?)?)"
        + @" ?(Z|UTC|(?<hours>[+-]\d\d)(:?(?<minutes>\d\d))?)\z")]
    private static partial Regex TimestampPattern();
}
