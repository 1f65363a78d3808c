-- Looks up the holder of a lock.
-- Returns nothing, or instance, token, held for in µs, remaining in ms, other holders, limit.
-- include time
-- include copies
local lock = KEYS[1]
-- include state
-- include reading
local now = time()
look(redis.pcall('GET', lock) or copies and copies.restore(lock), now)
if count == 0 then
	return {}
end
if single then
	local owner, first, last, since, instance = parse(single)
	return {instance, first, now - since, redis.call('PTTL', lock), 0, 1}
end
local instance, first, since, left = oneOfThem(now)
return {instance, first, now - since, left, count - 1, limit}
