-- Keeps an instance in the roster, and begins and ends a recovery. The functions have the names of the
-- actions in Recovery.tla.
-- The gate holds the epoch. During a recovery, its start time (µs) follows. If the server was granting
-- locks until then, so does the time from which it may have done that beside another master.
-- That value is not replicated: replicas and the append-only file get 'copy'. It expires, so an old
-- snapshot lacks it. The backup has the same value for longer.
-- The roster has the time (µs) of each instance's last heartbeat, negated until it has reclaimed its locks.
-- The version changes with the members, so that a heartbeat does not get slower with their number.
-- seen, server, known, heard: the gate, the server's id, the version and the time from the last reply.
-- reclaimed: '1' if the instance has reclaimed its locks in that epoch. paused: '1' if it was paused for
-- so long that the gate may have expired. period, grace: in ms.
-- Further arguments: the members that it knows, on request. With its name alone, an instance leaves.
-- Returns the gate, the server's id ('-' without INFO), the version, the time, and the members if they
-- may have changed; or 1 to request the members; or 0 if this server would replicate the gate.
-- include time
-- include copies
local gate, roster, version, backup = unpack(KEYS)
local me, seen, server, known, heard, reclaimed, paused, period, grace = unpack(ARGV, 1, 9)
local FIRST_MEMBER, LEFT = 10, '1'
-- Sending all members to all members is quadratic. A larger roster is therefore listed as one member that
-- never reclaims, and a server to which that member is brought waits for the whole grace period.
local MAX_LISTED = '64'
local UNLISTED = '- unlisted'

local function readGate()
	return redis.call('GET', gate) or copies and copies.gate()
end

-- A recovery would not wait for the members of an evicted roster.
local function keepRoster()
	if not copies or redis.call('PTTL', roster) >= 0 and type(redis.pcall('PERSIST', roster)) == 'table' then
		redis.call('PEXPIRE', roster, '60000')
	end
	return 1
end

local function setGate(state, lease)
	redis.call('SET', gate, state, 'PX', lease)
	if copies then
		copies.keepGate(state, lease)
	end
end

-- Until a recovery has ended, a mark keeps other instances from bringing this member back.
local function leave()
	redis.call('DEL', version)
	if tonumber(readGate()) then
		return redis.call('ZREM', roster, me)
	end
	redis.call('ZADD', roster, LEFT, me)
	return keepRoster()
end

if not seen then
	return leave()
end
-- A first write that a replica rejects, and that a full server accepts.
redis.call('ZREM', roster, '')
if not pcall(function() redis.set_repl(redis.REPL_NONE) redis.set_repl(redis.REPL_ALL) end) then
	return 0
end

local function parse(state)
	return string.match(state or '', '^(%d+) ?(%d*)( ?%d*)$')
end

local function info(section)
	local text = server ~= '-' and redis.pcall('INFO', section)
	return type(text) == 'string' and text or ''
end

-- Unlike ZSCORE, this needs no further permission.
local function scoreOf(member)
	return tonumber(redis.call('ZADD', roster, 'XX', 'INCR', '0', member))
end

local now = time()
local state = readGate()
local epoch, since, exposed = parse(state)
local mine = parse(seen)
local isNew = not mine or paused == '1'
local replication = info('replication')
local id = string.match(replication, 'master_replid:(%x+)') or '-'
local sameServer = id ~= '-' and id == server
local score = scoreOf(me)
local hasMyHeartbeat = score and math.abs(score) >= tonumber(heard)
local current = redis.call('GET', version)
local hasMyMembers = hasMyHeartbeat or score and current == known
local sentMembers = #ARGV >= FIRST_MEMBER
local wasOpened = epoch and #epoch < #now

local function hasRestarted()
	local uptime = string.match(info('server'), 'uptime_in_seconds:(%d+)')
	return uptime and math.floor(now / 1e6) - uptime >= math.floor(heard / 1e6)
end

-- A new id alone is no reason: a clean restart, a first replica and a migrated slot lose nothing.
local function fromSnapshot()
	-- A snapshot may be older than this instance, but one that was silent may also have been removed.
	local belongsHere = score or now - heard < (period + grace) * 1000
	return not sameServer and (belongsHere and not hasMyHeartbeat
		or string.match(replication, 'master_replid2:(%x+)') == server and not hasRestarted())
end

-- Returns the time from which this server may have granted locks while mine did too.
local function divergedAt()
	if epoch == mine then
		local wasReplica = string.find(replication, 'second_repl_offset:%d')
		return hasRestarted() and not wasReplica and now or string.format('%.0f', math.abs(score or 0))
	end
	return wasOpened and not score and epoch .. '0' or now
end

local function remove(member)
	redis.call('ZREM', roster, member)
	current = now
end

-- No failover and no restart: the gate has expired during a stall, or was evicted or flushed.
local function restoreGate()
	epoch, since, exposed = parse(redis.call('GET', backup) or seen)
end

-- No instance has been here lately, so there is nobody to wait for. The epoch is a digit shorter than that
-- of a recovery, so an instance that comes from another server still begins a recovery.
local function openGate()
	redis.call('DEL', roster)
	epoch, since = string.sub(now, 1, -2), ''
end

-- An outdated copy of my epoch may have members that I know to have left since.
local function forgetLeavers()
	local members, all = {}, redis.call('ZRANGE', roster, '0', '-1', 'WITHSCORES')
	for i = FIRST_MEMBER, #ARGV do
		members[ARGV[i]] = true
	end
	for i = 1, #all, 2 do
		if not members[all[i]] and math.abs(all[i + 1]) < tonumber(heard) then
			remove(all[i])
		end
	end
end

local function beginRecovery()
	if mine and not hasMyMembers and ARGV[FIRST_MEMBER] ~= UNLISTED and parse(redis.call('GET', backup)) == mine then
		forgetLeavers()
	end
	exposed = since == '' and ' ' .. divergedAt() or exposed or ''
	epoch, since = string.format('%.0f', math.max(now, (mine or 0) + 1)), now
	local all = redis.call('ZRANGE', roster, '0', '-1', 'WITHSCORES')
	for i = 1, #all, 2 do
		redis.call('ZADD', roster, all[i + 1] == LEFT and LEFT or -math.abs(all[i + 1]), all[i])
	end
end

local function bringMembers()
	for i = FIRST_MEMBER, #ARGV do
		if redis.call('ZADD', roster, 'NX', since == '' and now or '0', ARGV[i]) == 1 then
			current = now
		end
	end
end

local function register()
	-- A duplicate that arrives late must not undo the report of a later heartbeat.
	local overtaken = score and since ~= '' and since ~= now and score > math.max(heard, since)
	local ready = since == '' or epoch == mine and reclaimed == '1' or overtaken
	if redis.call('ZADD', roster, ready and now or '-' .. now, me) == 1 then
		current = now
	end
end

local function endRecovery()
	since = ''
	register()
end

-- Returns a member that has yet to reclaim, or else the one with the oldest heartbeat, and its score.
local function slowest()
	local first = redis.call('ZRANGE', roster, '0', '0', 'WITHSCORES')
	return first[1], tonumber(first[2])
end

-- For the log, a few members of a large roster follow that have been absent since the recovery began.
local function listMembers()
	if not redis.call('ZRANGE', roster, MAX_LISTED, MAX_LISTED)[1] and not scoreOf(UNLISTED) then
		return current ~= known and redis.call('ZRANGE', roster, '0', '-1') or {}
	end
	local members, slow = {UNLISTED}, since ~= '' and redis.call('ZRANGE', roster, '0', '4', 'WITHSCORES') or {}
	for i = 1, #slow, 2 do
		local lastHeard = -slow[i + 1]
		if slow[i] ~= UNLISTED and lastHeard >= 0 and lastHeard < tonumber(since) then
			members[#members + 1] = slow[i]
		end
	end
	return members
end

local function decide()
	if not state then
		return sameServer and restoreGate or isNew and openGate or beginRecovery
	elseif not epoch then
		return beginRecovery
	elseif epoch == mine then
		return fromSnapshot() and beginRecovery
	end
	return not isNew and not sameServer and (wasOpened or tonumber(epoch) < tonumber(mine)) and beginRecovery
end

local action = decide()
local needsMembers = not isNew and not hasMyMembers and (action or epoch ~= mine and since ~= '')
-- A recovery always takes a second heartbeat, because the instance may have been paused while it sent this one.
if mine and not sentMembers and (needsMembers or action == beginRecovery) then
	return 1
end
if action then
	action()
end
if needsMembers then
	bringMembers()
end
register()
local member, last = slowest()
-- An instance does not cut its own reclaim short: only another one has a reason to end the grace period.
local reclaiming = epoch == mine and reclaimed ~= '1'
if since ~= '' and (last > 0 or now - since >= grace * 1000 and not reclaiming) then
	endRecovery()
	member, last = slowest()
end
while since == '' and now - last > (period + grace) * 1000 do
	remove(member)
	member, last = slowest()
end

current = current or now
state = since == '' and epoch or epoch .. ' ' .. since .. exposed
keepRoster()
redis.call('SET', version, current, 'PX', '60000')
redis.call('SET', backup, state, 'PX', '60000')
setGate('copy', '60000')
redis.set_repl(redis.REPL_NONE)
-- Waiting instances poll the buckets in turn, which can take longer than the period.
setGate(state, period + 4000 + (since == '' and 0 or grace))
local answer = {state, id, current, now}
for i, one in ipairs((current ~= known or state ~= seen or since ~= '') and listMembers() or {}) do
	answer[#answer + 1] = one
end
return answer
