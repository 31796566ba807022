using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients that hold exclusive entries or semaphore permits. MODEL: a client requests the entry on a node
/// whose daemon is running, holds it for a while, and releases it. It stops immediately when it learns that it has lost
/// the entry, or when its daemon ends. Clients keep running while their daemon is frozen.
/// </summary>
internal sealed class HolderWorkload(IClientStage stage, Workload workload) : ClientWorkload(stage, workload)
{
    private readonly bool _usesSemaphores = workload.Kind == StateTestbed.Semaphores;
    private ulong _requests;

    protected override void BeginOn(NodeId node, RandomSource random)
    {
        var client = new Client(this, node, random);
        var name = $"e{random.Below(Keys)}";
        var permit = _usesSemaphores ? new HoldPermit($"{Id}/{name}", HeldKeys.Permits, ++_requests, Text: "") : null;
        if (permit is null) client.Begin(name, new HoldEntry(name, "", IsExclusive: true));
        else client.Begin(HeldKeys.KeyOf(permit), permit);
    }

    private sealed class Client(HolderWorkload workload, NodeId node, RandomSource random) : IWorkingClient
    {
        /// <summary>The number of the client's only call. The entry is held for as long as that call lasts.</summary>
        private const ulong HoldCall = 1;

        private IClientLink? _link;
        private string _key = "";
        private EntryHolder? _holds;
        private bool _isOver;

        public void Begin(string key, ClientRequest hold)
        {
            _key = key;
            _link = workload.Stage.Connect(node, this);
            workload.Stage.Note(node, new ProgramTalked(this, hold));
            _link.Ask(HoldCall, hold);
        }

        public void OnAnswer(ClientAnswer answer, bool isLast)
        {
            if (answer is HoldTold { State: HoldState.Held, Token: var token })
            {
                _holds = new EntryHolder(node, token);
                workload.Stage.HoldersOf(_key).Add(_holds.Value);
                workload.Work(this, random);
            }
            else if (isLast)
            {
                End();
            }
        }

        public void Ended() => End();

        /// <summary>Releases the entry, because the client has finished its work.</summary>
        public void OnWake()
        {
            if (_isOver) return;
            _link?.End(HoldCall);
            End();
        }

        private void End()
        {
            if (_isOver) return;
            _isOver = true;
            _link?.Close();
            // A null message tells the checkers that the client has ended.
            workload.Stage.Note(node, new ProgramTalked(this, What: null));
            if (_holds is { } holder) workload.Stage.HoldersOf(_key).Remove(holder);
            workload.BeginAnother(random);
        }
    }
}
