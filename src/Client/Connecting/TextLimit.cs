using System.Text;

namespace Ocf.Client;

/// <summary>
/// Checks the length of texts before they are sent. The encoder would truncate a long text, and the node would act on
/// the truncated value.
/// </summary>
internal static class TextLimit
{
    /// <exception cref="RequestRefusedException">The text is too long in UTF-8.</exception>
    public static void Check(string? text, int most, string what)
    {
        var bytes = Encoding.UTF8.GetByteCount(text ?? "");
        if (bytes > most)
            throw new RequestRefusedException($"{what} has {bytes} bytes, and may have {most}");
    }

    /// <exception cref="ArgumentException">The text in that parameter is too long in UTF-8.</exception>
    public static void Check(string text, int most, string what, string parameter)
    {
        if (Encoding.UTF8.GetByteCount(text) > most)
            throw new ArgumentException($"{what} has at most {most} bytes", parameter);
    }
}
