-- Keeps an instance in the roster, and begins and ends a recovery.
-- The gate holds the epoch, followed by the start time (µs) during a recovery. That value is not
-- replicated: replicas and the append-only file get 'copy'. It expires, so an old snapshot lacks it.
-- The backup has the same value for longer. Only the server that wrote it may use it.
-- The roster has the time (µs) of each instance's last heartbeat, or 0 until it has reclaimed its locks.
-- The version changes with the members, so that a heartbeat does not get slower with their number.
-- seen, server, known: the gate, the server's id and the version from the last reply, at first empty.
-- reclaimed: '1' if the instance has reclaimed its locks in that epoch. period, grace: in ms.
-- Further arguments: the members that it knows, on request. With its name alone, an instance leaves.
-- Returns the gate, the server's id ('-' without INFO), the version, the time, and the members if they
-- have changed; or 1 to request the members; or 0 if this server would replicate the gate.
local gate, roster, version, backup = unpack(KEYS)
local me, seen, server, known, reclaimed, period, grace = unpack(ARGV, 1, 7)
if not seen then
	redis.call('DEL', version)
	return redis.call('ZREM', roster, me)
end
-- A first write that a replica rejects, and that a full server accepts.
redis.call('ZREM', roster, '')
if not pcall(function() redis.set_repl(redis.REPL_NONE) redis.set_repl(redis.REPL_ALL) end) then
	return 0
end
-- include time
local now = time()
local state = redis.call('GET', gate)
local epoch, since = string.match(state or '', '^(%d+) ?(%d*)$')
local mine = string.match(seen, '^%d+') or '0'
local changed = epoch ~= mine
if changed then
	if mine ~= '0' and #ARGV == 7 then
		return 1
	end
	local before, restored = server, false
	if server ~= '-' then
		local info = redis.pcall('INFO', 'replication')
		server = type(info) == 'string' and string.match(info, 'master_replid:(%x+)') or '-'
	end
	if not state and server ~= '-' and server == before then
		-- No failover and no restart: the gate has expired during a stall, or was evicted or flushed.
		state, restored = redis.call('GET', backup) or seen, true
		epoch, since = string.match(state, '^(%d+) ?(%d*)$')
	end
	if not state and mine == '0' then
		-- No instance has been here lately, and the first one has nobody to wait for.
		redis.call('DEL', roster)
		epoch, since = now, ''
	elseif not epoch or tonumber(epoch) < tonumber(mine) then
		epoch, since = string.format('%.0f', math.max(now, mine + 1)), now
		for i, member in ipairs(redis.call('ZRANGE', roster, '0', '-1')) do
			redis.call('ZADD', roster, '0', member)
		end
	end
	for i = 8, (restored or since ~= '') and #ARGV or 0 do
		redis.call('ZADD', roster, 'NX', since == '' and now or '0', ARGV[i])
	end
end
local ready = since == '' or epoch == mine and reclaimed == '1'
changed = redis.call('ZADD', roster, ready and now or '0', me) == 1 or changed
local oldest = redis.call('ZRANGE', roster, '0', '0', 'WITHSCORES')
if since ~= '' and (tonumber(oldest[2]) > 0 or now - since >= grace * 1000) then
	since = ''
	redis.call('ZADD', roster, now, me)
	oldest = redis.call('ZRANGE', roster, '0', '0', 'WITHSCORES')
end
while since == '' and now - oldest[2] > (period + grace) * 1000 do
	redis.call('ZREM', roster, oldest[1])
	oldest, changed = redis.call('ZRANGE', roster, '0', '0', 'WITHSCORES'), true
end
local current = not changed and redis.call('GET', version) or now
state = since == '' and epoch or epoch .. ' ' .. since
redis.call('PEXPIRE', roster, '60000')
redis.call('SET', version, current, 'PX', '60000')
redis.call('SET', backup, state, 'PX', '60000')
redis.call('SET', gate, 'copy', 'PX', '60000')
redis.set_repl(redis.REPL_NONE)
redis.call('SET', gate, state, 'PX', period + 4000)
local answer = {state, server, current, now}
for i, member in ipairs(current ~= known and redis.call('ZRANGE', roster, '0', '-1') or {}) do
	answer[#answer + 1] = member
end
return answer
