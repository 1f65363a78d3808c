#!/usr/bin/env bash
# 200 concurrent buyers for a stock of 100, without the lock and with it, through one or two instances.
# Usage: sample-app/race.sh [PORT...]     default: whichever of 8080 and 8081 respond
# BUYERS=200 SKU=espresso-machine can be set in the environment. Needs Bash 3.2 and curl 7.68, or later.
set -euo pipefail

buyers=${BUYERS:-200}
sku=${SKU:-espresso-machine}
ports=("$@")

[[ $buyers =~ ^[0-9]+$ ]] && ((buyers >= 1 && buyers <= 1000)) || { echo "BUYERS must be 1 to 1000 but was '$buyers'" >&2; exit 2; }

# Ignores the user's .curlrc and proxy, which would not reach this machine's ports. With "command" instead of "env", Bash 3.2
# would exit on each failure, even in a condition.
curl() { env curl --disable --noproxy '*' "$@"; }
curl --parallel-immediate --version >/dev/null 2>&1 || { echo "This script needs curl 7.68 or later. The page of the shop has the same race" >&2; exit 1; }

if ((${#ports[@]} == 0)); then
	for port in 8080 8081; do
		if curl -sf --max-time 20 "http://127.0.0.1:$port/api/products" >/dev/null; then ports+=("$port"); fi
	done
fi
((${#ports[@]} > 0)) || { echo "No instance responds on port 8080 or 8081. Start one: ./mvnw -q -pl sample-app -am -Dmaven.test.skip spring-boot:run" >&2; exit 1; }

number() { # number FIELD JSON
	sed -E "s/.*\"$1\":([0-9]+).*/\1/" <<<"$2"
}

race() { # race LABEL ADDRESS
	local first="http://127.0.0.1:${ports[0]}/api/products/$sku" config answers stock i
	curl -sf --max-time 60 -X POST "$first/reset" >/dev/null || { echo "Could not reset $sku on port ${ports[0]}" >&2; exit 1; }
	config=$(for ((i = 0; i < buyers; i++)); do
		echo "url = \"http://127.0.0.1:${ports[i % ${#ports[@]}]}$2/products/$sku/purchases\""
	done)
	# The bodies are filtered out here, because curl on Windows has no /dev/null. Its lines may end with CRLF.
	answers=$(curl -s --parallel --parallel-immediate --parallel-max 300 --max-time 90 -X POST \
		--write-out '\nstatus %{http_code}\n' --config - <<<"$config" 2>/dev/null | sed -nE 's/^status ([0-9]+).*/\1/p') || true
	stock=$(curl -sf --max-time 60 "$first") || { echo "Could not read the stock of $sku on port ${ports[0]}" >&2; exit 1; }
	printf '%-10s %7d %6d %9d %10d %8d %7d\n' "$1" "$buyers" "$(number sold "$stock")" "$(number oversold "$stock")" \
		"$(number remaining "$stock")" "$(grep -c '^409$' <<<"$answers" || true)" "$(grep -cvE '^(201|409)$' <<<"$answers" || true)"
}

echo "$buyers concurrent buyers for 100 of '$sku', through port(s) ${ports[*]}"
printf '%-10s %7s %6s %9s %10s %8s %7s\n' '' buyers sold oversold remaining rejected failed
race unlocked /api/unlocked
race locked /api
