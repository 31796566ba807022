using System.Collections.Concurrent;
using System.Text;
using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Remembers which fence agents have declared in their meta-data that they need unfencing, so that the next start does
/// not depend on reading it. The list is a file in the data directory, with one agent per line.
/// </summary>
internal sealed class UnfencingAgents(string directory)
{
    // The agents that this process has found to need unfencing. The set is static, so that it outlives an incarnation:
    // a node whose full disk cannot store the list would otherwise restart again and again for the same agent.
    private static readonly ConcurrentDictionary<string, bool> Learned = new();

    private readonly string _path = Path.Combine(directory, "unfencing-agents");

    /// <inheritdoc cref="UnfencingLearned"/>
    public static void Learn(string agent) => Learned[agent] = true;

    public static bool IsLearned(string agent) => Learned.ContainsKey(agent);

    /// <summary>Returns the stored agents; none if there is no file.</summary>
    /// <exception cref="StoreFault">The file exists, but cannot be read.</exception>
    public string[] Read()
    {
        try
        {
            return File.Exists(_path) ? File.ReadAllLines(_path) : [];
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new StoreFault($"{_path}: cannot be read ({fault.Message}); see that it is a file of this user");
        }
    }

    /// <summary>Stores the agents of that configuration that need unfencing, if the list has changed.</summary>
    /// <returns>A warning if the file cannot be written; null on success.</returns>
    public string? Save(ClusterConfiguration running)
    {
        string[] agents = [.. AgentScopes.GetUnfencingAgents(running)];
        try
        {
            if (!agents.SequenceEqual(Read()))
                DurableFile.Replace(_path, Encoding.UTF8.GetBytes(string.Concat(agents.Select(each => each + "\n"))));
            return null;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or StoreFault)
        {
            return $"{_path} cannot be written, so the next start needs the fence agents' meta-data: {fault.Message}";
        }
    }
}
