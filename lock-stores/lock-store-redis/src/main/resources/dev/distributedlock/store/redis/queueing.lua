-- Grants to the queue, except during a recovery.
-- Such a grant lasts for three seconds, until its owner renews it. A place is skipped if its
-- channel has lost its listeners, because its instance has died. It is also skipped if its channel has made
-- no attempt for three seconds, because a host can vanish without closing its connections. Where the
-- number of listeners is not reliable (the instance may listen at another node), only attempts count.
-- The same applies to a channel that had no listener at its last attempt (see 'places'). Listeners
-- are counted before the grant, because messages reach the replicas too and must not announce a grant
-- that is taken back. A place without further attempts is removed after ten seconds, even if its
-- instance is alive and the place keeps others from sharing the lock. A place that cannot be parsed,
-- because another version wrote it, is removed. So is the place of a holder, which an outdated replica
-- may have: a second grant would replace the one that it has reclaimed.
-- Where thousands may share the lock, one script does not grant it to all of them, because it
-- blocks all other clients; the next attempt or release continues.
local function leave(grant, known)
	if known ~= '' then
		redis.call('ZREM', queue, known)
		return
	end
	local owner = string.match(grant, '^[^\n]*\n')
	for i, place in ipairs(redis.call('ZRANGE', queue, '0', '-1')) do
		if string.sub(place, 1, #owner) == owner then
			redis.call('ZREM', queue, place)
		end
	end
end
local function isGone(owner, asking, now)
	if owner == front and owner ~= asking then
		return now - seen > 10000000
	end
	front, seen = owner, now
	redis.pcall('HSET', lock, '', summary())
	return false
end
local function hasDied(channel, since, now, trusted)
	if trusted ~= '0' and redis.pcall('PUBSUB', 'NUMSUB', channel)[2] ~= 0 then
		return isSilent('+' .. channel, since, now) and isSilent(channel, since, now)
	end
	if trusted == '1' then
		return redis.call('EXISTS', notes) == 0 or isSilent(channel, '0', now)
	end
	return isSilent(channel, since, now)
end
local function grantFirst(now, key, trusted, asking)
	local granted = 0
	while not recovering and not single and granted < 500 do
		local free = count == 0
		local place, since = unpack(free and redis.call('ZPOPMIN', queue)
			or redis.call('ZRANGE', queue, '0', '0', 'WITHSCORES'))
		if not place then
			return
		end
		local owner, channel, lease, tokens, maxHolders, instance = string.match(place,
			'^([^\n]*)\n([^\n]*)\n(%d+)\n(%d+)\n%d\n(%d+)\n(.*)$')
		local gone = not owner or grantOf(owner) or hasDied(channel, since, now, trusted)
		local may = not gone and admits(maxHolders)
		if not gone and not may and not isGone(owner, asking, now) then
			return
		end
		if not free then
			redis.call('ZREM', queue, place)
		end
		if may then
			granted = granted + 1
			lease = string.format('%d', math.min(tonumber(lease), 3000))
			local first, last = grant(owner, tokens, now, instance, lease, maxHolders)
			local contested = redis.call('EXISTS', queue)
			publish(channel, table.concat({owner, first, last, lease, contested, key}, '\n'))
		end
	end
end
