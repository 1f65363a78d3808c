-- Describes a lock for operators, without changing it.
-- most: the maximum number of holders, and of waiters.
-- Returns the number of holders; for each of them, in the order of their grants, instance, token,
-- held for in µs, remaining in ms, other holders, limit; then the instances of the waiters, in the
-- order of the queue.
-- include time
-- include copies
local lock, queue = KEYS[1], KEYS[2]
local most = tonumber(ARGV[1])
-- include state
local now = time()
local held = redis.pcall('GET', lock) or copies and copies.restore(lock)
local answer = {0}
if type(held) == 'string' then
	local owner, first, last, since, instance = parse(held)
	answer = {1, instance, first, now - since, redis.call('PTTL', lock), 0, 1}
elseif held then
	local fields, found = redis.call('HGETALL', lock), {}
	for i = 1, #fields, 2 do
		if fields[i] == '' then
			if not string.match(fields[i + 1], '\n1$') then
				refuse(fields[i + 1])
			end
		else
			local over, first, since, its, instance =
				string.match(fields[i + 1], '^(%d+)\n(%d+)\n%d+\n(%d+)\n(%d+)\n(.*)$')
			if not over then
				refuse('')
			elseif tonumber(over) > tonumber(now) then
				found[#found + 1] = {instance, first, now - since, math.floor((over - now) / 1000), tonumber(its)}
			end
		end
	end
	table.sort(found, function(one, other)
		return tonumber(one[2]) < tonumber(other[2])
	end)
	answer[1] = math.min(#found, most)
	for i = 1, answer[1] do
		local instance, first, age, left, its = unpack(found[i])
		for j, part in ipairs({instance, first, age, left, #found - 1, its}) do
			answer[#answer + 1] = part
		end
	end
end
for i, place in ipairs(redis.call('ZRANGE', queue, '0', most - 1)) do
	answer[#answer + 1] = string.match(place, '^[^\n]*\n[^\n]*\n%d+\n%d+\n%d\n%d+\n(.*)$')
end
return answer
