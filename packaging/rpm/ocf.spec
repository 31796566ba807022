%{load:packaging/rpm/macros}
Name: ocf
Summary: High-availability cluster node and its command line
%ocf_header
Requires: %ocf_openssl
Requires(post): systemd
Requires(preun): systemd
Recommends: resource-agents
Recommends: (fence-agents-all or fence-agents)

%description
Ocf keeps services running on a cluster of machines. One daemon provides
membership, quorum, fencing (STONITH) and resource management, with the usual
OCF resource agents and fence agents. A separate monitor serves Prometheus,
SNMP, alerts, health checks and a live page.

Installing or upgrading this package never starts or restarts the node.

%install
%ocf_unpack
mkdir -p ../etc/ocf ../var/lib/ocf

%post
systemd-sysusers ocf.conf
%ocf_reload
if [ -d /run/systemd/system ] && systemctl is-active --quiet ocf.service; then
    # Under maintenance the node would leave the DLM running, and block its file systems on all nodes.
    if grep -qsx dlm_controld /proc/[0-9]*/comm; then
        echo 'The node still runs the previous program, and the DLM. To switch, stop its resources (no maintenance):'
        echo '  systemctl restart ocf'
    else
        echo 'The node still runs the previous program. To switch without stopping its resources:'
        echo '  ocf node maintenance && systemctl restart ocf && ocf node unmaintenance'
    fi
fi

%preun
%ocf_stop_at_removal ocf.service ocf-arbiter.service ocf-monitor.service ocf-mpi.service

%postun
%ocf_reload

%files
%license /usr/share/licenses/ocf
%doc /usr/share/doc/ocf
%dir /etc/ocf
%dir /var/lib/ocf
/usr/bin/*
/usr/libexec/ocf
/usr/lib/firewalld
/usr/lib/ocf
/usr/lib/systemd/system/*
/usr/lib/sysusers.d/*
/usr/share/bash-completion
/usr/share/fish
/usr/share/man/man1/*
/usr/share/ocf
/usr/share/snmp
/usr/share/zsh

%changelog
%ocf_changelog
