using System.Diagnostics;

namespace Ocf.Tests;

/// <summary>A small file system of a test's own, which the test may fill.</summary>
internal sealed class SmallDisk : IDisposable
{
    private readonly string _folder;

    public SmallDisk(string folder, string type = "tmpfs", string options = "size=8m,nr_inodes=4000")
    {
        _folder = Directory.CreateDirectory(folder).FullName;
        Run("mount", "-t", type, "-o", options, type, _folder);
    }

    private string Ballast => Directory.CreateDirectory(Path.Combine(_folder, "ballast")).FullName;

    public static void Run(string program, params string[] arguments)
    {
        using var process = Process.Start(program, arguments);
        process.WaitForExit();
        Assert.Equal(0, process.ExitCode);
    }

    /// <param name="left">The bytes that stay free.</param>
    public void FillBlocks(long left = 0)
    {
        using var file = new FileStream(Path.Combine(Ballast, "blocks"), FileMode.Append, FileAccess.Write, 0, 0);
        var block = new byte[4096];
        while (new DriveInfo(_folder).AvailableFreeSpace > left && Xunit.Record.Exception(Write) is null)
        {
        }

        void Write() => file.Write(block);
    }

    public void FillInodes()
    {
        var folder = Ballast;
        while (Xunit.Record.Exception(Create) is null)
        {
        }

        void Create() => File.Create(Path.Combine(folder, Path.GetRandomFileName())).Dispose();
    }

    public void Free() => Directory.Delete(Ballast, recursive: true);

    public void Dispose() => Run("umount", "--lazy", _folder);
}
