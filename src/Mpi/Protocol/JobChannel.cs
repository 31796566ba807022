using System.Security.Cryptography;
using System.Text;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Mpi;

/// <summary>
/// The messages in a job's process group. Any client may listen to a group, so they are encrypted. They are also bound
/// to the sender's member id, which its node attests, so that nobody else can repeat one.
/// </summary>
internal sealed class JobChannel(Group group, MpiJob job)
{
    private const int NonceSize = 12;
    private const int TagSize = 16;
    private const int HeaderSize = NonceSize + TagSize;
    private static readonly TimeSpan BusyPause = TimeSpan.FromMilliseconds(50);

    /// <summary>These rules keep other clients from sending to the group, and from expelling its members.</summary>
    public static Task<Group> JoinAsync(Cluster cluster, string job, string ticket, CancellationToken stop) =>
        cluster.JoinAsync($"mpi/{job}", new GroupOptions { IsClosed = true, AsksMembers = true, Text = ticket }, stop);

    /// <summary>Repeats a request for as long as the node's flow control refuses it, or until the job ends.</summary>
    public static async Task RetryAsync(Func<Task> request, CancellationToken stop)
    {
        while (true)
        {
            try
            {
                await request().WaitAsync(stop);
                return;
            }
            catch (RequestRefusedException refused) when (refused.Reason == RefusalReason.TryAgain)
            {
                await Task.Delay(BusyPause, stop);
            }
        }
    }

    /// <summary>When the task ends, the message precedes all later ones.</summary>
    public Task SendAsync(JobMessage message, CancellationToken stop)
    {
        var sender = group.Own ?? throw new InvalidOperationException("only a member can send");
        var plain = message.Encode();
        var bytes = new byte[HeaderSize + plain.Length];
        RandomNumberGenerator.Fill(bytes.AsSpan(..NonceSize));
        using var cipher = new AesGcm(job.Secret, TagSize);
        cipher.Encrypt(
            bytes.AsSpan(..NonceSize), plain, bytes.AsSpan(HeaderSize), bytes.AsSpan(NonceSize, TagSize),
            Encoding.UTF8.GetBytes(sender.Id));
        return RetryAsync(() => group.SendAsync(bytes), stop);
    }

    /// <summary>Null if the sender lacks the job's key. Merging partitions can bring in such a member.</summary>
    public JobMessage? Decrypt(GroupMessage message)
    {
        var bytes = message.Content.Span;
        if (message.From is not { } sender || bytes.Length < HeaderSize) return null;
        var plain = new byte[bytes.Length - HeaderSize];
        using var cipher = new AesGcm(job.Secret, TagSize);
        try
        {
            cipher.Decrypt(
                bytes[..NonceSize], bytes[HeaderSize..], bytes[NonceSize..HeaderSize], plain,
                Encoding.UTF8.GetBytes(sender.Id));
            return JobMessage.Decode(plain);
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }
}
