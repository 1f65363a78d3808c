-- Restores grants with their tokens during a recovery. A claim replaces conflicting grants, except later
-- ones that were reclaimed as well. Those have the start of the recovery as their time.
-- KEYS: the lock and the counter of each grant. ARGV: for each grant the owner, first token, last token,
-- remaining lease in ms, instance and limit.
-- Returns the number of restored grants. A lock that fails does not affect the others.
-- include gate
if not recovering then
	return redis.error_reply('RECOVERING has ended')
end
-- include time
local function reclaim(lock, counter, owner, first, last, lease, instance, maxHolders)
	-- include holding
	-- include state
	-- include reading
	-- include sharing
	local now = time()
	look(redis.pcall('GET', lock), now)
	if single or maxHolders == '1' then
		for i, record in ipairs(single and {single} or count > 0 and redis.call('HGETALL', lock) or {}) do
			local token, since = string.match(record, '^[^\n]*\n(%d+)\n%d+\n(%d+)\n')
			if since == recovering and tonumber(token) > tonumber(first) then
				return 0
			end
		end
		redis.call('DEL', lock)
		single, count, limits, limit, ends = false, 0, {}, math.huge, math.huge
	else
		letGo(owner .. '\n')
	end
	take = function()
		if (issued() or 0) < tonumber(last) then
			redis.call('SET', counter, last)
		end
		return first, last
	end
	-- The lease of a shared grant counts from its time.
	local passed = maxHolders == '1' and 0 or math.ceil((now - recovering) / 1000)
	grant(owner, '1', recovering, instance, string.format('%d', lease + passed), maxHolders)
	return 1
end
-- A first write that a replica rejects, and that a full server accepts.
-- include missing
notHeld(KEYS[1])
local restored = 0
for i = 0, #KEYS / 2 - 1 do
	local done, answer = pcall(reclaim, KEYS[2 * i + 1], KEYS[2 * i + 2], unpack(ARGV, 6 * i + 1, 6 * i + 6))
	restored = restored + (done and answer or 0)
end
return restored
