using System.Text;

namespace Ocf.Client;

/// <summary>
/// Checks the length of texts before they are sent. The encoder would truncate a long text, and the node would act on
/// the truncated value.
/// </summary>
internal static class TextLimit
{
    /// <exception cref="RequestRefusedException">The text is too long in UTF-8.</exception>
    public static void Check(string? text, int maxBytes, string description)
    {
        var bytes = Encoding.UTF8.GetByteCount(text ?? "");
        if (bytes > maxBytes)
            throw new RequestRefusedException($"{description} has {bytes} bytes, and may have {maxBytes}");
    }

    /// <exception cref="ArgumentException">The text in that parameter is too long in UTF-8.</exception>
    public static void Check(string text, int maxBytes, string description, string parameterName)
    {
        if (Encoding.UTF8.GetByteCount(text) > maxBytes)
            throw new ArgumentException($"{description} has at most {maxBytes} bytes", parameterName);
    }
}
