#!/bin/sh
# board.sh FOLDER PORT CHASSIS [ADDRESS]: a management board, by the simulator of OpenIPMI. The command CHASSIS is
# called with "get power" and "set power 0|1".
set -eu
mkdir -p "$1/state"
cat > "$1/lan.conf" << END
name "board"
set_working_mc 0x20
  startlan 1
    addr ${4:-127.0.0.1} $2
    priv_limit admin
    allowed_auths_callback none md2 md5 straight
    allowed_auths_user none md2 md5 straight
    allowed_auths_operator none md2 md5 straight
    allowed_auths_admin none md2 md5 straight
    guid a123456789abcdefa123456789abcdef
  endlan
  chassis_control "$3"
  user 1 true "" "test" user 10 none md2 md5 straight
  user 2 true "ocf" "secret" admin 10 none md2 md5 straight
END
cat > "$1/board.emu" << END
mc_setbmc 0x20
mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02 persist_sdr
sel_enable 0x20 1000 0x0a
mc_enable 0x20
END
exec ipmi_sim -n -c "$1/lan.conf" -f "$1/board.emu" -s "$1/state"
