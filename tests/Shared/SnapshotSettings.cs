using System.Runtime.CompilerServices;
using DiffEngine;

namespace Ocf.Tests;

internal static class SnapshotSettings
{
    [ModuleInitializer]
    public static void Apply()
    {
        DiffRunner.Disabled = true;
        if (GeneratedFile.AcceptsChanges) VerifierSettings.AutoVerify();
        // A tree in a folder such as /ocf would have that text replaced in every snapshot.
        VerifierSettings.DontScrubSolutionDirectory();
        VerifierSettings.DontScrubProjectDirectory();
        VerifierSettings.DontScrubUserProfile();
        // Snapshots are text files like all others of the tree: no byte order mark, and one final line feed.
        VerifierSettings.UseUtf8NoBom();
        VerifierSettings.AddScrubber(text =>
        {
            while (text.Length > 0 && char.IsWhiteSpace(text[^1])) text.Length--;
            text.Append('\n');
        });
    }
}
