using System.Text;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;

namespace Ocf.Real;

/// <summary>
/// Encodes and decodes the frames that a node and an arbiter exchange after their initial hello. A frame holds either a
/// message or an error. An error frame begins with the byte zero, which no message uses as its tag, followed by text.
/// </summary>
internal static class ArbiterFrames
{
    private const int MaxTextLength = 400;

    /// <summary>Encodes the message, or the error text if the message is null.</summary>
    public static byte[] Encode(Message? message, string fault = "")
    {
        if (message is null) return [0, .. Encoding.UTF8.GetBytes(fault)];
        var writer = new WireWriter();
        Codec.Encode(message, writer);
        return writer.Written.ToArray();
    }

    /// <summary>Returns the message and an empty text, or null and the error.</summary>
    public static (Message? Message, string Fault) Decode(byte[] frame)
    {
        if (frame is [0, .. var text]) return (null, DecodeText(text));
        if (Composition.Codec.DecodeMessage(frame) is { } message) return (message, "");
        return (null, "the node and the arbiter do not understand each other; upgrade the older one");
    }

    /// <summary>
    /// Decodes a peer's text, shortened and without control characters, because it is shown in logs and terminals.
    /// </summary>
    public static string DecodeText(byte[] bytes) =>
        string.Concat(
            Encoding.UTF8.GetString(bytes).Where(character => !char.IsControl(character)).Take(MaxTextLength));
}
