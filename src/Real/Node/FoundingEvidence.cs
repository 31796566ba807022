using System.Globalization;
using System.Text;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// A file beside the cluster file that has the id of the cluster. It outlives the data directory, so that a node which
/// has lost its data joins the others, and never founds an empty cluster beside them.
/// </summary>
internal sealed class FoundingEvidence(string clusterFile)
{
    /// <summary>Stands for a file that cannot be read. That it exists is the evidence.</summary>
    private const ulong Unknown = ulong.MaxValue;

    public string Location => clusterFile + ".id";

    /// <returns>Zero if there is no such file.</returns>
    public ulong Read()
    {
        if (!File.Exists(Location)) return 0;
        try
        {
            return Parse(File.ReadLines(Location).FirstOrDefault() ?? "") is not 0 and var id ? id : Unknown;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return Unknown;
        }
    }

    /// <param name="id">Zero removes the file.</param>
    public void Write(ulong id)
    {
        if (id == 0) DurableFile.Delete(Location);
        else DurableFile.Replace(Location, Encoding.ASCII.GetBytes(ClusterIdentity.TextOf(id) + "\n"));
    }

    /// <returns>Zero if it is no id.</returns>
    public static ulong Parse(string text) =>
        ulong.TryParse(text, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var id) ? id : 0;
}
