-- Restores grants with their tokens in a new epoch. During a recovery, a claim replaces conflicting grants,
-- except later ones that were reclaimed as well. Those have the start of the recovery as their time. A claim
-- that is late or lost replaces nothing.
-- KEYS: the lock and the counter of each grant. ARGV: for each grant the owner, first token, last token,
-- remaining lease in ms, instance, limit, and the time (µs) after which other grants cast doubt on it, or
-- nothing if it already counts as lost.
-- Returns for each grant 1, or 0 if someone else has the lock or may have had it. A lock that fails does not
-- affect the others.
-- include time
-- include copies
-- include gate
local function reclaim(lock, counter, owner, first, last, lease, instance, maxHolders, heldAt)
	-- include holding
	-- include state
	-- include reading
	-- include sharing
	local now = time()
	look(redis.pcall('GET', lock) or copies and copies.restore(lock), now)
	-- A record in a later format may be a later claim.
	if single then
		parse(single)
	end
	local record = single and string.sub(single, 1, #owner + 1) == owner .. '\n' and single or grantOf(owner)
	local present = record and string.match(record, '^[^\n]*\n(%d+)') == first
	-- A mere copy that has a later token also has this grant. So this server has granted something without
	-- knowing of it. The counter does not say what, except for its first grant (see 'take').
	local text = redis.call('GET', counter) or ''
	local granted = tonumber(string.match(text, '%.00(%d+)$')) or issued() or 0
	if not present and heldAt ~= '' and granted > tonumber(heldAt) then
		local only = string.match(text, '%.0([1-9]%d*)$')
		if not only or tonumber(only) == tonumber(string.sub(redis.sha1hex(lock), 1, 7), 16) then
			return 0
		end
	end
	-- A repeated claim may arrive after a renewal, and must not shorten the lease.
	local repeated = present and string.match(record, '^[^\n]*\n%d+\n%d+\n(%d+)\n') == recovering
	if repeated or not recovering or heldAt == '' then
		-- A snapshot may have the grant, but not its last renewal.
		if present and single then
			lastAtLeast(lease)
		elseif present then
			prolong(owner, record, now, lease)
		end
		if present and copies then
			copies.keep(lock, owner)
		end
		if record or not admits(maxHolders) then
			return present and 1 or 0
		end
	elseif single or maxHolders == '1' then
		for i, rival in ipairs(single and {single} or count > 0 and redis.call('HGETALL', lock) or {}) do
			local token, since = string.match(rival, '^[^\n]*\n(%d+)\n%d+\n(%d+)\n')
			if since == recovering and tonumber(token) > tonumber(first) then
				return 0
			end
		end
		local fields = copies and not single and redis.call('HGETALL', lock) or {}
		for i = 1, #fields, 2 do
			copies.forget(lock, fields[i])
		end
		redis.call('DEL', lock)
		single, count, limits, limit, ends = false, 0, {}, math.huge, math.huge
	else
		letGo(owner .. '\n')
	end
	take = function()
		-- Only if the clock is behind, and a fraction keeps the last token that this server has granted.
		local given = issued() or 0
		if math.max(given, now - 1) < tonumber(last) then
			redis.call('SET', counter, last .. string.format('.00%.0f', granted))
			if copies then
				copies.count(lock, given, last)
			end
		end
		return first, last
	end
	-- The lease of a shared grant counts from its time.
	local since = recovering or now
	local passed = maxHolders == '1' and 0 or math.ceil((now - since) / 1000)
	grant(owner, '1', since, instance, string.format('%d', lease + passed), maxHolders)
	if copies then
		copies.keep(lock, owner)
	end
	return 1
end
-- A first write that a replica rejects, and that a full server accepts.
-- include missing
notHeld(KEYS[1])
local answers = {}
for i = 0, #KEYS / 2 - 1 do
	local done, answer = pcall(reclaim, KEYS[2 * i + 1], KEYS[2 * i + 2], unpack(ARGV, 7 * i + 1, 7 * i + 7))
	answers[i + 1] = done and answer or 0
end
return answers
