-- Grants to owners that may share the lock, and the renewal and release of these grants.
local function admits(maxHolders)
	return count < math.min(limit, tonumber(maxHolders))
end
-- The fields of a shared lock say when its leases end, so its expiry only cleans up. It is at least a
-- second away, because PEXPIRE deletes a key at once if the time passes during the command, and the
-- rest of the script relies on the key.
local function lastAtLeast(lease)
	if not single and tonumber(lease) < 1000 then
		lease = '1000'
	end
	if redis.call('PTTL', lock) < tonumber(lease) then
		redis.call('PEXPIRE', lock, lease)
	end
end
local function grant(owner, tokens, now, instance, lease, maxHolders, floor)
	if maxHolders == '1' then
		local first, last, held = hold(owner, tokens, now, instance, lease, floor)
		single, count, limit = held, 1, 1
		return first, last
	end
	local first, last = take(tokens, now, floor)
	local over = now + lease * 1000
	ends = math.min(ends, over)
	counted(1, maxHolders)
	redis.call('HSET', lock, owner, table.concat({string.format('%.0f', over), first, last, now, maxHolders,
		instance}, '\n'), '', summary())
	lastAtLeast(lease)
	return first, last
end
local function grantOf(owner)
	return count > 0 and not single and redis.call('HGET', lock, owner)
end
local function prolong(owner, grant, now, lease)
	local over, first, last, rest = string.match(grant, '^(%d+)\n(%d+)\n(%d+)(\n.*)$')
	over = math.max(over, now + lease * 1000)
	redis.call('HDEL', lock, owner)
	redis.call('HSET', lock, owner, string.format('%.0f', over) .. '\n' .. first .. '\n' .. last .. rest)
	lastAtLeast(lease)
	return first, last
end
local function letGo(grant)
	local owner, token = string.match(grant, '^([^\n]*)\n(%d*)')
	local mine = grantOf(owner)
	local first, its = string.match(mine or '', '^%d+\n(%d+)\n%d+\n%d+\n(%d+)\n')
	if not first or token ~= '' and token ~= first then
		return false
	end
	redis.call('HDEL', lock, owner)
	if copies then
		copies.forget(lock, owner)
	end
	counted(-1, its)
	settle()
	return true
end
