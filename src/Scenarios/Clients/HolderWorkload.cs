using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients that hold exclusive entries or semaphore permits. MODEL: a client requests the entry on a node
/// whose daemon is running, holds it for a while, and releases it. It stops immediately when it learns that it has lost
/// the entry, or when its daemon ends. Clients keep running while their daemon is frozen.
/// </summary>
internal sealed class HolderWorkload(IClientEnvironment stage, Workload workload) : ClientWorkload(stage, workload)
{
    private readonly bool _usesSemaphores = workload.Kind == StateTestbed.Semaphores;
    private ulong _permitRequestCount;

    protected override void StartClient(NodeId node, RandomSource random)
    {
        var client = new Client(this, node, random);
        var name = $"e{random.Below(KeyCount)}";
        if (_usesSemaphores)
        {
            _permitRequestCount++;
            var permit = new HoldPermit($"{Id}/{name}", HolderKeys.PermitsPerSemaphore, _permitRequestCount, Text: "");
            client.Begin(HolderKeys.GetKey(permit), permit);
        }
        else
        {
            client.Begin(name, new HoldEntry(name, "", IsExclusive: true));
        }
    }

    private sealed class Client(HolderWorkload workload, NodeId node, RandomSource random) : ITimedClient
    {
        /// <summary>The number of the client's only call. The entry is held for as long as that call lasts.</summary>
        private const ulong HoldCall = 1;

        private IClientConnection? _link;
        private string _key = "";
        private EntryHolder? _holder;
        private bool _hasEnded;

        public void Begin(string key, ClientRequest holdRequest)
        {
            _key = key;
            _link = workload.Stage.Connect(node, this);
            workload.Stage.RecordExchange(node, new ProgramTalked(this, holdRequest));
            _link.Send(HoldCall, holdRequest);
        }

        public void OnAnswer(ClientAnswer answer, bool isLast)
        {
            if (answer is HoldTold { State: HoldState.Held, Token: var token })
            {
                _holder = new EntryHolder(node, token);
                workload.Stage.HoldersOf(_key).Add(_holder.Value);
                workload.WakeAfterThinkTime(this, random);
            }
            else if (isLast)
            {
                End();
            }
        }

        public void OnEnded() => End();

        /// <summary>Releases the entry, because the client has finished its work.</summary>
        public void OnWake()
        {
            if (_hasEnded) return;
            _link?.EndCall(HoldCall);
            End();
        }

        private void End()
        {
            if (_hasEnded) return;
            _hasEnded = true;
            _link?.Close();
            // A null message tells the checkers that the client has ended.
            workload.Stage.RecordExchange(node, new ProgramTalked(this, What: null));
            if (_holder is { } holder) workload.Stage.HoldersOf(_key).Remove(holder);
            workload.StartReplacementClient(random);
        }
    }
}
