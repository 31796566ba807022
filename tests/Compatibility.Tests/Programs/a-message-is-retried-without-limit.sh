# "An unfinished message is redelivered without limit, with a higher OCF_ATTEMPT."
ocf queue put orders 17
ocf queue work orders -- sh -c 'echo "attempt $OCF_ATTEMPT"; [ "$OCF_ATTEMPT" -ge 12 ] && touch finished' &
until [ -e finished ]; do sleep 0.2; done
echo 'it works'
