-- Renews leases.
-- KEYS: the locks. ARGV: for each of them the grant, and the lease in ms.
-- Returns for each lock 1, or 0 if the grant is not held, or the text of an error. A lock that
-- cannot be renewed does not affect the others.
-- A master that was demoted may have an old lease. It refuses only writes, so a renewal that extends
-- nothing needs one, too. WAIT also waits for nothing but writes.
-- include time
-- include copies
-- include gate
-- include missing
local function renew(lock, grant, lease)
	local held = redis.pcall('GET', lock) or copies and copies.restore(lock)
	local owner, token, mine
	if type(held) == 'table' then
		owner, token = string.match(grant, '^([^\n]*)\n(%d*)')
		mine = redis.call('HGET', lock, owner)
	end
	if mine then
		local now = tonumber(time())
		local ends, rest, first = string.match(mine, '^(%d+)(\n(%d+)\n.*)$')
		if tonumber(ends) <= now or token ~= '' and token ~= first then
			return notHeld(lock)
		end
		if tonumber(ends) < now + lease * 1000 then
			redis.call('HDEL', lock, owner)
			redis.call('HSET', lock, owner, string.format('%.0f', now + lease * 1000) .. rest)
		end
	elseif type(held) == 'table' and not redis.call('HGET', lock, '') then
		error('WRONGTYPE not a lock', 0)
	elseif type(held) ~= 'string' or string.sub(held, 1, #grant) ~= grant then
		return notHeld(lock)
	end
	local left = redis.call('PTTL', lock)
	redis.call('PEXPIRE', lock, left < tonumber(lease) and lease or left)
	if copies then
		copies.keep(lock, owner, held, math.max(left, tonumber(lease)))
	end
	return 1
end
local answers = {}
for i = 1, #KEYS do
	local done, answer = pcall(renew, KEYS[i], ARGV[2 * i - 1], ARGV[2 * i])
	if not done then
		answer = type(answer) == 'table' and answer['err'] or tostring(answer)
	end
	answers[i] = answer
end
return answers
