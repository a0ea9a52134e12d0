# Waits until the setup Job has registered TALLY_KEY. Arguments: the shards that the pod uses.
# One shard that is down must not hold up a pod that serves others too.
set -uo pipefail
trap 'exit 143' TERM

while true; do
    is_known=false is_unknown=false
    for shard; do
        if answer=$(tally instrument list "--shard=$shard" --timeout=30 2>&1); then
            is_known=true
            continue
        fi
        echo "Waiting for shard $shard: $answer"
        case $answer in
            *UNKNOWN_KEY*) is_unknown=true ;;
            # The server reports these itself.
            *KEY_REVOKED* | *MISSING_ROLE* | *NOT_AUTHORIZED*) is_known=true ;;
        esac
    done
    if $is_known && ! $is_unknown; then
        exit 0
    fi
    sleep 3
done
