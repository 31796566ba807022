using System.Text;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Writes the messages of the <see cref="Keeper"/> process to standard error, which is the server's log.
/// </summary>
internal static class ServerLog
{
    public static void Write(string line)
    {
        // A full disk must not end the keeper, so the result is dropped.
        var bytes = Encoding.UTF8.GetBytes($"{DateTime.UtcNow:yyyy-MM-dd HH:mm:ss.fff} UTC ocf: {line}\n");
        _ = Libc.Write(descriptor: 2, bytes, (nuint)bytes.Length);
    }

    /// <summary>Logs the step that this node's copy of the database is about to perform.</summary>
    public static void Write(CopyStep step, CopyContext context)
    {
        Write(step switch
        {
            CopyStep.Follow(var node) => $"follow {NameOf(node)}",
            CopyStep.Rewind(var node) => $"rewind from {NameOf(node)}",
            CopyStep.Copy(var node, var isFromBackup) =>
                $"copy from {(isFromBackup ? "a backup, or " : "")}{NameOf(node)}",
            CopyStep.Fetch => "fetch WAL from the archive",
            CopyStep.Examine(var procedure) => $"check the {procedure.Goal.Word}",
            CopyStep.Replace(var procedure) => $"begin the {procedure.Goal.Word}",
            CopyStep.Adopt => "take the new data",
            CopyStep.PutBack => "put the former data back",
            CopyStep.Resume(var rule) => $"resume as the primary, and {Describe(rule)}",
            // The copy cannot follow its upstream: either it has diverged at a known position, or WAL is missing.
            CopyStep.Reject({ } fork) => $"its WAL has diverged at {DatabaseCopyFormatter.FormatLsn(fork)}",
            CopyStep.Reject => "the upstream has removed WAL that it needs",
            CopyStep.Kill => "kill the standby, which stands still, lacks a disk or heads for an unused timeline",
            // The copy gets a new id and keeps its data.
            CopyStep.Renew => "it has less WAL than it has reported, and counts as another copy",
            CopyStep.Apply(var rule) => Describe(rule),
            CopyStep.Promote(var timeline, var rule) => $"promote to timeline {timeline}, and {Describe(rule)}",
            _ => step.GetType().Name.ToLowerInvariant(),
        });

        string NameOf(NodeId node) => Array.Find(context.Nodes, each => each.Id == node)?.Name ?? "a removed node";

        // Describes which standbys the primary waits for before it confirms a commit.
        string Describe(SyncRule rule)
        {
            if (rule.IsAlone) return "commit alone";
            if (rule.Awaited.Count == 0) return "hold commits";
            return $"commit with {string.Join(" or ", rule.Awaited.Select(each => NameOf(each.Node)))}";
        }
    }
}
