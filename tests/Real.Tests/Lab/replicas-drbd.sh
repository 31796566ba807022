# DRBD's fence-peer handlers, in the bare environment in which the kernel starts them. Stateful and a script take the
# places of DRBD's agent and of drbdsetup, so no kernel module is needed. See replicas.sh.
prepare() {
    "$program" agent link "$folder/tools"
    install /dev/stdin "$folder/tools/drbdsetup" << 'END'
#!/bin/sh
printf 'exists %s\n' 'resource name:r0 role:Primary' 'connection name:r0 peer-node-id:1 role:Unknown' \
    'device name:r0 volume:0 disk:UpToDate' "peer-device name:r0 peer-node-id:1 volume:0 peer-disk:$PEER_DISK" -
END
    printf '#!/bin/sh\ncat >> %s\n' "$folder/nodes/handlers" | install /dev/stdin "$folder/tools/logger"
}

furnish() {
    mkdir /run/ocf /run/lock
    ln -s "$folder/$1/socket" "/run/ocf/$1.sock"
}

resource() {
    cat << END
    agent: "ocf:heartbeat:Stateful"
    params: {drbd_resource: r0}
    clone: {promotable: true}
    monitor: 1m
END
}

# NODE HANDLER UP_TO_DATE_NODES PEER_DISK: prints the exit code.
handle() {
    local code=0
    on "$1" env -i "PATH=$folder/tools:/sbin:/usr/sbin:/bin:/usr/bin" "DOTNET_ROOT=${DOTNET_ROOT:-}" DRBD_RESOURCE=r0 \
        DRBD_MY_NODE_ID=$((${1#n} - 1)) DRBD_NODE_ID_0=n1 DRBD_NODE_ID_1=n2 DRBD_NODE_ID_2=n3 "UP_TO_DATE_NODES=$3" \
        "PEER_DISK=$4" "/usr/lib/drbd/crm-$2-peer.9.sh" --dc-timeout 300 || code=$?
    echo $code
}

banned() { ocf n3 status -o xml | sed -n 's/.*<ban id="drbd.* node="\([^"]*\)".*promoted-only="true".*/\1/p' | xargs; }

exercise() {
    await is 'n1 n2 n3' running n3
    ocf n3 resource move db n1 --force
    say 'n1 outdates n2, which cannot return the favour'
    expect 4 handle n1 fence 0x5 DUnknown
    expect 1 handle n2 fence 0x2 DUnknown
    expect n2 banned
    ocf n3 resource move db n2 --no-wait --force
    lose n3 n1
    await is n3 promoted n3
    expect 7 handle n3 fence 0x4 DUnknown
    expect 'n1 n2' banned
    say 'the replicas are synchronised again'
    expect 0 handle n3 unfence 0x7 UpToDate
    expect '' banned
    await is n2 promoted n3
}
