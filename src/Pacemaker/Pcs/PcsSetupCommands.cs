namespace Ocf.Pacemaker;

/// <summary>Applies the pcs commands that add nodes, or configure Corosync, SBD or Booth, to a draft.</summary>
internal sealed class PcsSetupCommands(CibStatement words, PcsFlags flags, PcsDraft draft)
{
    private static readonly string[] Sections = ["transport", "link", "compression", "crypto", "totem", "quorum"];

    private readonly PcsSetup _setup = draft.Setup;

    /// <returns>
    /// False if the command is not one that this class handles. No word has been consumed in that case.
    /// </returns>
    public bool Apply(string subject)
    {
        if (Is("cluster", "setup")) SetUp(flags.Take("--name"));
        else if (Is("cluster", "config update")) ParseSections();
        else if (Is("cluster", "node add") && _setup.Nodes.Count > 0) ParseNodes();
        else if (Is("cluster", "node add-remote")) AddRemote(words.TakeName("a node"));
        else if (Is("quorum", "update")) _setup.Set("quorum", words.TakePairs());
        else if (Is("quorum", "device add|update")) Device();
        else if (Is("stonith", "sbd enable"))
            EnableSbd([.. flags.TakePairs("--watchdog", "--device"), .. words.TakePairs()]);
        else if (Is("booth", "setup")) SetUpBooth();
        else if (Is("booth", "ticket add")) AddTicket(words.TakeName("a ticket"));
        // Scripts often begin with 'cluster destroy', so that they can be run again.
        else if (Is("cluster", "destroy") && _setup.Nodes.Count == 0) flags.Take("--all");
        else return false;

        return true;

        // Consumes the phrase if the command has this subject and continues with that phrase.
        bool Is(string known, string phrase) => subject == known && words.TakePhrase(phrase);
    }

    /// <param name="oldName">The cluster's name if it was given with <c>--name</c>, as in pcs 0.9.</param>
    private void SetUp(CibWord? oldName)
    {
        var name = oldName ?? words.TakeName("the name of the cluster");
        if (_setup.Nodes.Count > 0) throw name.Fault("the script has set up a cluster already; give each its own file");
        List<CibWord> totem = [name.With($"cluster_name={name.Text}"), .. flags.TakePairs(PcsFlags.Totem)];
        if (oldName is not null && !totem.Exists(each => each.Name == "token"))
            draft.Assume(name, ImportImpact.Operation, "the token is assumed to be 3s; with pcs 0.9 it was 1s");
        _setup.Set("totem", totem);
        _setup.Set("quorum", flags.TakePairs(PcsFlags.Quorum));
        ParseNodes();
        ParseSections();
    }

    /// <summary>Parses <c>NAME addr=ADDRESS...</c>, or in pcs 0.9 <c>NAME,ADDRESS</c> for a second ring.</summary>
    private void ParseNodes()
    {
        while (words.TakeIf(word => !word.IsPair && !word.Is(Sections)) is { } node)
        {
            var names = node.Text.Split(',');
            var given = words.TakeAll(word => word is { IsPair: true, Name: "addr" });
            _setup.Nodes[names[0]] = given is [] ? [.. names] : given.ConvertAll(each => each.Value);
            draft.Node(node.With(names[0]));
        }
    }

    private void ParseSections()
    {
        while (words.TakeKeyword(Sections) is { } section)
        {
            if (words.TakeKeyword("knet", "udp", "udpu") is { } kind)
                _setup.Set("totem", kind.With($"transport={kind.Text}"));
            var (corosyncSection, prefix) = section.Text switch
            {
                "quorum" => ("quorum", ""),
                "link" => ("interface", ""),
                "crypto" => ("totem", "crypto_"),
                "compression" => ("totem", "knet_compression_"),
                _ => ("totem", ""),
            };
            _setup.Set(corosyncSection, words.TakePairs().Select(pair => pair.With(prefix + pair.Text)));
        }
    }

    private void AddRemote(CibWord name)
    {
        var address = words.TakeIf(word => !word.IsPair && !word.Is("op", "meta")) ?? name;
        var commands = new PcsResourceCommands(words, flags, draft);
        var remote = commands.Create(name, name.With("remote"), isDevice: false);
        remote.PutIn("instance_attributes", address.With($"server={address.Text}"));
    }

    private void Device()
    {
        _setup.Set("device", words.TakePairs());
        while (words.TakeKeyword("model", "heuristics") is { } part)
        {
            if (words.TakeKeyword("net") is { } model) _setup.Set("device", model.With("model=net"));
            _setup.Set(part.Is("model") ? "net" : "heuristics", words.TakePairs());
        }
    }

    private void EnableSbd(List<CibWord> pairs)
    {
        var disks = pairs.FindAll(each => each.Name == "device");
        _setup.HasDisklessSbd = disks is [];
        if (disks is [var first, ..])
            _setup.Sbd.Add(first, $"SBD_DEVICE={string.Join(';', disks.Select(PathOf).Distinct())}");
        foreach (var pair in pairs.Except(disks))
            _setup.Sbd.Add(pair, pair.Name == "watchdog" ? $"SBD_WATCHDOG_DEV={PathOf(pair)}" : pair.Text);
        draft.DefaultSet("crm_config", words.Keyword).Put(words.Keyword.With("have-watchdog=true"));

        // The value is PATH or PATH@NODE.
        static string PathOf(CibWord pair) => pair.Value.Split('@')[0];
    }

    private void SetUpBooth()
    {
        // Booth's keys are the singular of these keywords: site and arbitrator.
        while (words.TakeKeyword("sites", "arbitrators") is { } kind)
            foreach (var address in words.TakeAll(word => !word.Is("sites", "arbitrators")))
                _setup.Booth.Add(address, $"{kind.Text[..^1]}={address.Text}");
    }

    private void AddTicket(CibWord name)
    {
        foreach (var pair in words.TakePairs().Prepend(name.With($"ticket={name.Text}")))
            _setup.Booth.Add(pair, pair.Text);
    }
}
