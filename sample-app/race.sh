#!/usr/bin/env bash
# 200 concurrent buyers for a stock of 100, without the lock and with it, through one or two instances.
# Usage: sample-app/race.sh [PORT...]     default: whichever of 8080 and 8081 respond
# The first instance runs the races, as it does for the shop's page, and includes the others if shop.instances lists them.
# BUYERS=200 SKU=espresso-machine can be set in the environment. Needs Bash 3.2 or later, and curl.
set -euo pipefail

buyers=${BUYERS:-200}
sku=${SKU:-espresso-machine}
ports=("$@")

[[ $buyers =~ ^[0-9]+$ ]] && ((buyers >= 1 && buyers <= 1000)) || { echo "BUYERS must be 1 to 1000 but was '$buyers'" >&2; exit 2; }

# Ignores the user's .curlrc and proxy, which would not reach this machine's ports. With "command" instead of "env", Bash 3.2
# would exit on each failure, even in a condition.
curl() { env curl --disable --noproxy '*' "$@"; }

if ((${#ports[@]} == 0)); then
	for port in 8080 8081; do
		if curl -sf --max-time 20 "http://127.0.0.1:$port/api/products" >/dev/null; then ports+=("$port"); fi
	done
fi
((${#ports[@]} > 0)) || { echo "No instance responds on port 8080 or 8081. Start one: ./mvnw -q -pl sample-app -am -Dmaven.test.skip spring-boot:run" >&2; exit 1; }

number() { # number FIELD JSON
	sed -E "s/.*\"$1\":([0-9]+).*/\1/" <<<"$2"
}

race() { # race LOCKED
	local result
	result=$(curl -s --max-time 180 -X POST "http://127.0.0.1:${ports[0]}/api/products/$sku/races?purchases=$buyers&locked=$1") ||
		{ echo "The instance on port ${ports[0]} does not respond" >&2; return 1; }
	[[ $result == *'"bought":'* ]] || { sed -E 's/.*"detail":"([^"]*)".*/\1/' <<<"$result" >&2; return 1; }
	echo "$result"
}

row() { # row LABEL RESULT
	printf '%-10s %7d %6d %9d %10d %8d %7d\n' "$1" "$buyers" "$(number sold "$2")" "$(number oversold "$2")" \
		"$(number remaining "$2")" "$(number rejected "$2")" "$(number failed "$2")"
	sed -E 's/.*"failures":\{([^}]*)\}.*/\1/' <<<"$2" | { grep -oE '"[^"]+":[0-9]+' || true; } | sed -E 's/"(.*)":([0-9]+)/  \2 \1/'
}

unlocked=$(race false)
used=$(sed -E 's/.*"instances":\[([^]]*)\].*/\1/' <<<"$unlocked" | grep -oE ':[0-9]+' | tr -d : | paste -sd ' ' -)
echo "$buyers concurrent buyers for 100 of '$sku', through port(s) $used"
printf '%-10s %7s %6s %9s %10s %8s %7s\n' '' buyers sold oversold remaining rejected failed
row unlocked "$unlocked"
locked=$(race true)
row locked "$locked"
