-- Acquires a lock for an owner, after the release of another owner's grant if there is one.
-- lease: in ms. channel: of the waiting instance, empty if the owner does not wait. tokens: the
-- number of tokens. key: the lock's key, for messages. trusted: '1' if the number of listeners to a
-- channel is reliable, otherwise '0'. previous: the grant to release first,
-- or empty. maxHolders: the limit. floor: the minimum for the first token of a new grant, or nothing.
-- Returns 1, released, first token, last token, contested
-- or 0, released, instance, token, held for in µs, remaining in ms, other holders, last token.
-- include time
-- include copies
-- include gate
local lock, counter, queue, notes = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
local owner, lease, instance, channel, tokens, key, trusted, previous, maxHolders, floor = unpack(ARGV)
if recovering then
	error('RECOVERING locks', 0)
end
-- include holding
local released = 0
local held = redis.pcall('GET', lock) or copies and copies.restore(lock)
if previous ~= '' and type(held) == 'string' and string.sub(held, 1, #previous) == previous then
	redis.call('DEL', lock)
	if copies then
		copies.forget(lock)
	end
	held = false
	released = 1
end
local now = time()
if not held and maxHolders == '1' and redis.call('EXISTS', queue) == 0 then
	local first, last, record = hold(owner, tokens, now, instance, lease, floor)
	if copies then
		copies.keep(lock, owner, record, lease)
	end
	return {1, released, first, last, 0}
end
-- include state
-- include places
local place = table.concat({owner, channel, lease, tokens, '0', maxHolders, instance}, '\n')
local waiting = channel ~= ''
local first, last, since, left, holderInstance
if type(held) == 'string' then
	single = held
else
	-- include reading
	-- include sharing
	-- include queueing
	look(held, now)
	if previous ~= '' and letGo(previous) then
		released = 1
	end
	local mine, queued = grantOf(owner), false
	if not mine then
		queued = redis.call('ZRANGE', queue, '0', '0')[1]
	end
	local turn = not mine and (not queued or queued == place) and admits(maxHolders)
	if not mine and not turn then
		if waiting then
			enlist(place, now, channel, trusted)
			waiting = false
		end
		grantFirst(now, key, trusted, owner)
		mine = grantOf(owner)
		turn = admits(maxHolders) and redis.call('EXISTS', queue) == 0
	end
	if mine then
		first, last = prolong(owner, mine, now, lease)
		if copies then
			copies.keep(lock, owner)
		end
		if released == 1 then
			-- The released place goes to the queue.
			grantFirst(now, key, trusted, owner)
		end
		return {1, released, first, last, redis.call('EXISTS', queue)}
	elseif turn then
		first, last = grant(owner, tokens, now, instance, lease, maxHolders, floor)
		if copies then
			copies.keep(lock, owner)
		end
		if queued then
			redis.call('ZREM', queue, place)
			grantFirst(now, key, trusted, '')
		end
		return {1, released, first, last, redis.call('EXISTS', queue)}
	elseif not single then
		holderInstance, first, since, left = oneOfThem(now)
		last = issued()
		last = last and string.format('%.0f', last) or now
	end
end
if single then
	local holder
	holder, first, last, since, holderInstance = parse(single)
	count, left = 1, redis.call('PTTL', lock)
	if holder == owner then
		-- Always a write, for the same reasons as a renewal.
		redis.call('PEXPIRE', lock, left < tonumber(lease) and lease or left)
		if copies then
			copies.keep(lock, owner, single)
		end
		return {1, released, first, last, redis.call('EXISTS', queue)}
	end
end
if waiting then
	enlist(place, now, channel, trusted)
end
return {0, released, holderInstance, first, now - since, left, count - 1, last}
