-- Finds the locks of a bucket that have a copy (see 'copying'), because a scan misses those that are evicted.
-- KEYS[1]: the copies. within: how the keys of the locks begin. most: their maximum number.
-- Returns these keys.
local within, most = ARGV[1], tonumber(ARGV[2])
-- include time
-- A client's name mapper may have added a prefix and a suffix.
local bucket, suffix = string.match(KEYS[1], '^(.*{b%d%d}:)copies(.*)$')
local all, found = redis.call('HGETALL', KEYS[1]), {}
for i = 1, #all, 2 do
	local key = string.sub(all[i], #bucket + #'lock:' + 1, -#suffix - 1)
	if #found < most and key ~= '' and string.sub(key, 1, #within) == within and not string.find(all[i], '\n')
			and tonumber(string.match(all[i + 1], '^%d+') or '0') > tonumber(time()) then
		found[#found + 1] = key
	end
end
return found
