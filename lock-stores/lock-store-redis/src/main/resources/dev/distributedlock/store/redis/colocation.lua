-- Tests whether keys are on the same server. With an argument, creates all keys on the server of the
-- first one. Without, deletes the keys there.
-- Returns 1, or the number of deleted keys.
if not ARGV[1] then
	local deleted = 0
	for i = 1, #KEYS do
		deleted = deleted + redis.call('DEL', KEYS[i])
	end
	return deleted
end
for i = 1, #KEYS do
	redis.call('SET', KEYS[i], '1', 'PX', ARGV[1])
end
return 1
