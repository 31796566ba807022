using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Lab;

/// <summary>
/// Derives a node's membership, quorum and controller state from the log of Corosync and Pacemaker. Polling
/// <c>crm_mon</c> would cost more processor time than the cluster itself, and would miss short transitions.
/// </summary>
internal sealed class PacemakerLog(string path)
{
    private readonly LogTail _tail = new(path);

    /// <summary>The state of Pacemaker's controller, such as <c>S_IDLE</c>; empty until it logs one.</summary>
    private string _state = "";

    public NodeSet Members { get; private set; }

    public bool IsQuorate { get; private set; }

    public bool IsIdle => _state == "S_IDLE";

    public bool IsCoordinator =>
        _state is "S_IDLE" or "S_POLICY_ENGINE" or "S_TRANSITION_ENGINE" or "S_INTEGRATION" or "S_FINALIZE_JOIN";

    public bool HasJoined => IsCoordinator || _state == "S_NOT_DC";

    /// <summary>
    /// Whether the coordinator (DC) has abandoned its last transition, because the actions waited for each other.
    /// </summary>
    public bool HasGivenUp { get; private set; }

    /// <summary>Forgets the state of the node's last incarnation, and skips the log lines written so far.</summary>
    public void Reset()
    {
        _tail.ReadNew();
        _state = "";
        Members = NodeSet.Empty;
        IsQuorate = false;
    }

    public void ReadNew()
    {
        foreach (var line in _tail.ReadNew()) ApplyLine(line);
    }

    private void ApplyLine(string line)
    {
        if (WordsAfter("State transition ", line) is [_, "->", var state, ..])
        {
            _state = state;
            // A coordinator that has given up goes idle. Any other state means that it is trying again.
            HasGivenUp = HasGivenUp && state == "S_IDLE";
        }
        else if (line.Contains("Transition failed: terminated", StringComparison.Ordinal))
        {
            HasGivenUp = true;
        }
        else if (WordsAfter("[QUORUM] This node is within the ", line) is [var kind, ..])
        {
            // Corosync calls a partition with quorum the "primary component".
            IsQuorate = kind == "primary";
        }
        else if (WordsAfter("[QUORUM] Members[", line) is [_, .. var ids])
        {
            // The line ends like "Members[3]: 1 2 3", so the first word is the count and the rest are node ids.
            Members = ParseNodeIds(ids);
        }
    }

    private static NodeSet ParseNodeIds(string[] ids)
    {
        var nodes = NodeSet.Empty;
        foreach (var id in ids)
        {
            if (!byte.TryParse(id, CultureInfo.InvariantCulture, out var number)) continue;
            number--; // Corosync numbers the nodes from 1.
            nodes += new NodeId(number);
        }

        return nodes;
    }

    /// <summary>Returns the words that follow a marker in a line, or none if the line lacks the marker.</summary>
    private static string[] WordsAfter(string marker, string line)
    {
        var at = line.IndexOf(marker, StringComparison.Ordinal);
        return at >= 0 ? line[(at + marker.Length)..].Split(' ') : [];
    }
}
