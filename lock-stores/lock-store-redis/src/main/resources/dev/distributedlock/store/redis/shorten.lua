-- Lets the grant of an owner end after a time from now, if it would last for longer.
-- owner: must hold the lock. rest: in ms.
-- Returns 1, or 0 if the owner does not hold the lock.
-- include time
-- include copies
-- include gate
local lock = KEYS[1]
local owner, rest = ARGV[1], tonumber(ARGV[2])
-- include state
-- include reading
-- include missing
local held = redis.pcall('GET', lock) or copies and copies.restore(lock)
if type(held) == 'table' then
	local now = time()
	look(held, now)
	local over, grant = string.match(redis.call('HGET', lock, owner) or '', '^(%d+)(\n.*)$')
	if not over then
		return notHeld(lock)
	end
	over = math.min(over, now + rest * 1000)
	ends = math.min(ends, over)
	redis.call('HDEL', lock, owner)
	redis.call('HSET', lock, owner, string.format('%.0f', over) .. grant, '', summary())
elseif not held or string.sub(held, 1, #owner + 1) ~= owner .. '\n' then
	return notHeld(lock)
elseif redis.call('PTTL', lock) > rest then
	redis.call('PEXPIRE', lock, ARGV[2])
else
	return 1
end
if copies then
	copies.keep(lock, owner)
end
return 1
