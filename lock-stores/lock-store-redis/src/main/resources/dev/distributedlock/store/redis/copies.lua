-- Takes what 'CopyingTransport' has added to a call. Without it, 'copies' is false. Otherwise it has the
-- functions of 'copying'.
-- The last argument is byte 2; '?' if the caller does not know the eviction policy yet; 'g' if the last key
-- is the copy of the gate; and the position of each lock in KEYS, for which two keys precede: the copies of
-- its bucket, and its counter.
local copies = false
if string.byte(ARGV[#ARGV] or '') == 2 then
	local unsure, gated, positions = string.match(table.remove(ARGV), '^.(%??)(g?)(.*)$')
	local gateCopy = gated ~= '' and table.remove(KEYS)
	local locks, hashes, counters = {}, {}, {}
	for position in string.gmatch(positions, '%d+') do
		locks[#locks + 1] = KEYS[tonumber(position)]
	end
	for i = #locks, 1, -1 do
		counters[locks[i]] = table.remove(KEYS)
		hashes[locks[i]] = table.remove(KEYS)
	end
	local memory = unsure ~= '' and redis.pcall('INFO', 'memory')
	local policy = type(memory) == 'string' and string.match(memory, 'maxmemory_policy:(%a+)')
	if policy ~= 'noeviction' and policy ~= 'allkeys' then
		-- include copying
	end
end
