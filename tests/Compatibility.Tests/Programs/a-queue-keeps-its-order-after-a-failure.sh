# "A queue gives its oldest message of the highest priority", also if the worker has just failed with it.
for message in create update delete; do ocf queue put orders $message; done
touch finished
ocf queue work orders -- sh -c 'mkdir failed 2> /dev/null && exit 1; echo $OCF_MESSAGE >> finished' &
until [ "$(wc -l < finished)" = 3 ]; do sleep 0.2; done
printf '%s\n' create update delete | diff - finished
echo 'it works'
