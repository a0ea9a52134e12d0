# Registers the gateways' key on one shard. Arguments: its file, the participant for a new key, and the shard.
# It needs TALLY_KEY, and a TALLY_SHARD_FILE with all shards, because they must agree on the participant and its id.
set -euo pipefail
file=$1 participant=$2 here=("--shard=$3" --timeout=120)
owner=$participant client=gateway roles=view,trade,risk

# A registration cannot change. So a key that the first shard knows keeps its own, also on a new shard.
public=$(tally keys show "$file" | grep -oE '[0-9a-f]{64}')
keys=$(tally keys list --json --shard=0 --timeout=120)
entry='"participant":"([^"]+)","client":"([^"]+)","roles":\[([^]]*)\],"state":"[a-z]+","publicKey":"'$public'"'
if [[ $keys =~ $entry ]]; then
    owner=${BASH_REMATCH[1]} client=${BASH_REMATCH[2]} roles=${BASH_REMATCH[3]//\"/}
fi

if [[ $owner == "$participant" ]]; then
    participants=$(tally participant list --json "${here[@]}")
    if [[ $participants != *'"name":"'"$owner"'","roles":["gateway","all-traders"]'* ]]; then
        tally participant add "$owner" --roles=gateway,all-traders "${here[@]}" || {
            echo "The gateways' key is not registered. If the name $owner is taken, set setup.gatewayParticipant." \
                "If it represents others by name, first define them on this shard: see 'tally shards check'." \
                "Before rules version 4, run 'tally cluster upgrade', or set setup.gatewayRoles for an operator's key." >&2
            exit 1
        }
    fi
fi
tally keys register "$file" "--participant=$owner" "--client=$client" "--roles=$roles" "${here[@]}"
if [[ $roles =~ admin|money ]]; then
    echo "The gateways' key still has admin or money. See 'Replacing an admin key' in docs/operating/deployment.md." >&2
fi
