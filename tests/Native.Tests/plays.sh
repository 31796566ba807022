# shellcheck shell=sh source=machines.sh
# machines.sh, and Ansible to manage its machines by SSH and sudo. ROOT needs the packages that FleetTests names.
. "${0%/*}/machines.sh"
cd "$folder"
architecture=$(dpkg --print-architecture)
export ANSIBLE_HOME="$folder/ansible" ANSIBLE_PIPELINING=1
export ANSIBLE_NOCOLOR=1 ANSIBLE_DISPLAY_SKIPPED_HOSTS=0 ANSIBLE_CONFIG="$folder/ansible.cfg" LC_ALL=C.UTF-8
# By default Ansible polls its workers every millisecond, which takes the processor from the nodes.
printf '[defaults]\ninternal_poll_interval=0.02\n' > ansible.cfg
ssh-keygen -q -t ed25519 -N '' -f ssh-key
echo "10.78.0.* $(cat "$root/etc/ssh/ssh_host_ed25519_key.pub")" > known_hosts
cat > ssh_config << END
$(for number in $(seq 9); do printf 'Host n%s\nHostName 10.78.0.%s\n' "$number" "$number"; done)
Host *
User admin
IdentityFile $folder/ssh-key
IdentitiesOnly yes
UserKnownHostsFile $folder/known_hosts
StrictHostKeyChecking yes
# The default takes a third of a second of processor time for each connection.
KexAlgorithms curve25519-sha256
END
cat > hosts << END
[ocf:vars]
ansible_ssh_common_args=-F $folder/ssh_config
ansible_ssh_timeout=120
ansible_python_interpreter=/usr/bin/python3
ocf_cluster_file=$folder/web.yaml
END

main_pid() { on "$1" systemctl show --value -p MainPID "$2"; }
fetch() { curl --silent --noproxy '*' --max-time 60 http://10.78.0.100/; }
serves() { [ "$(fetch)" = "$1" ]; }

play() {
    book=$1
    shift
    ansible-playbook --inventory hosts "$here/../../packaging/ansible/$book.yaml" "$@" > log 2>&1 < /dev/null
}

# changes WHAT HOSTS PLAY OPTION...: the play succeeds, and reports a change for exactly these hosts.
changes() {
    what=$1 hosts=$2
    shift 2
    play "$@" || fail "$what: $(cat log)"
    changed=$(sed -n 's/^\(n.\) .* changed=[1-9].*/\1/p' log | xargs)
    [ "$changed" = "$hosts" ] || cat log
    expect "$what" "$hosts" "$changed"
}

# refuses TEXT PLAY OPTION...
refuses() {
    text=$1
    shift
    if play "$@" || ! grep -qF "$text" log; then fail "no refusal with '$text': $(cat log)"; fi
    echo "ok: $text"
}

# The machines share their processors with Ansible and other tests, so they have a long token and no priority.
new_machine() {
    erase "$1"
    mkdir -p "$1/disk/etc/systemd/system/ocf.service.d"
    printf '[Service]\nRestrictRealtime=yes\n' > "$1/disk/etc/systemd/system/ocf.service.d/test.conf"
    power_on "$1"
    on "$1" sh -c 'hostname > /var/www/html/index.html'
    on "$1" sh -ec 'echo "127.0.1.1 $(hostname)" >> /etc/hosts
        useradd --create-home admin; echo "admin ALL=(ALL) NOPASSWD: ALL" > /etc/sudoers.d/admin
        mkdir ~admin/.ssh; cat > ~admin/.ssh/authorized_keys; systemctl start ssh' < ssh-key.pub
}

# cluster_file NUMBER...
cluster_file() {
    cat << END
name: web # Only a template may expand {{ this }}.
key-file: cluster.key
nodes:
$(for number; do echo "  n$number: {address: 10.78.0.$number, number: $number}"; done)
quorum: {two-node: $([ $# = 2 ] && echo true || echo false)}
timing: {token: 20s}
fencing: [{id: power, agent: fence_lab, targets: all}]
resources:
  - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 10.78.0.100, cidr_netmask: 24}, prefer: {n1: 200}}
  - {id: nginx, agent: "systemd:nginx", prefer: {n1: 200}}
END
} > web.yaml
