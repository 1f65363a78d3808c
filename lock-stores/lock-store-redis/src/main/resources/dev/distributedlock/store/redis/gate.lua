-- Rejects a caller that is not in the epoch of this server. The last key is the gate (see 'heartbeat'),
-- and the last argument is byte 1 and the caller's epoch. A caller without recovery passes neither.
-- During a recovery, 'recovering' is its start time.
local recovering = false
if string.byte(ARGV[#ARGV]) == 1 then
	local gate, epoch = table.remove(KEYS), string.sub(table.remove(ARGV), 2)
	local state = redis.call('GET', gate) or copies and copies.gate()
	if state ~= epoch then
		recovering = string.match(state or '', '^' .. epoch .. ' (%d+)')
		if not recovering then
			-- include missing
			notHeld(gate)
			return redis.error_reply('RECOVERING locks')
		end
	end
end
