using System.Security.Cryptography;
using System.Text;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Mpi;

/// <summary>
/// Sends and receives the messages of an MPI job's process group. They are encrypted, because any client may listen to
/// a group. They are also bound to the sender's member id, which its node attests, so that no other member can replay
/// one.
/// </summary>
internal sealed class JobChannel(Group group, MpiJob job)
{
    private const int NonceSize = 12;
    private const int TagSize = 16;
    private const int HeaderSize = NonceSize + TagSize;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Joins a job's group, with rules that keep other clients from sending to it and from expelling its members.
    /// <paramref name="admissionToken"/> is the token with which a node's proxy gets admitted; the job's submitter has
    /// none.
    /// </summary>
    public static Task<Group> JoinAsync(Cluster cluster, string jobId, string admissionToken, CancellationToken stop) =>
        cluster.JoinAsync(
            $"mpi/{jobId}", new GroupOptions { IsClosed = true, AsksMembers = true, Text = admissionToken }, stop);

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
                await Task.Delay(RetryDelay, stop);
            }
        }
    }

    /// <summary>
    /// Encrypts and sends a message. Once the task completes, the message is ordered before all later ones.
    /// </summary>
    public Task SendAsync(JobMessage message, CancellationToken stop)
    {
        var sender = group.Own ?? throw new InvalidOperationException("only a member can send");
        // The layout is nonce, authentication tag, ciphertext. The sender's id is the associated data.
        var plaintext = message.Encode();
        var bytes = new byte[HeaderSize + plaintext.Length];
        RandomNumberGenerator.Fill(bytes.AsSpan(..NonceSize));
        using var cipher = new AesGcm(job.Secret, TagSize);
        cipher.Encrypt(
            bytes.AsSpan(..NonceSize), plaintext, bytes.AsSpan(HeaderSize), bytes.AsSpan(NonceSize, TagSize),
            Encoding.UTF8.GetBytes(sender.Id));
        return RetryAsync(() => group.SendAsync(bytes), stop);
    }

    /// <summary>
    /// Decrypts a message. Returns null if the sender lacks the job's key; a merge of partitions can bring in such a
    /// member.
    /// </summary>
    public JobMessage? Decrypt(GroupMessage message)
    {
        var bytes = message.Content.Span;
        if (message.From is not { } sender || bytes.Length < HeaderSize) return null;
        var plaintext = new byte[bytes.Length - HeaderSize];
        using var cipher = new AesGcm(job.Secret, TagSize);
        try
        {
            cipher.Decrypt(
                bytes[..NonceSize], bytes[HeaderSize..], bytes[NonceSize..HeaderSize], plaintext,
                Encoding.UTF8.GetBytes(sender.Id));
            return JobMessage.Decode(plaintext);
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }
}
