-- Raises the tokens of a lock, so that every later grant has larger tokens than the given one.
-- owner: must hold the lock. token: the token to exceed.
-- Returns 1, or 0 if the owner does not hold the lock.
-- include time
-- include copies
local lock, counter = KEYS[1], KEYS[2]
local owner, token = unpack(ARGV)
-- include issued
-- include missing
local held = redis.pcall('GET', lock) or copies and copies.restore(lock)
local mine
if type(held) == 'table' then
	local ends = string.match(redis.call('HGET', lock, owner) or '', '^(%d+)')
	mine = ends and tonumber(ends) > tonumber(time())
else
	mine = held and string.sub(held, 1, #owner + 1) == owner .. '\n'
end
if not mine then
	return notHeld(lock)
end
local given = issued() or 0
if given < tonumber(token) then
	redis.call('SET', counter, token)
	if copies then
		copies.count(lock, given, token)
	end
end
return 1
