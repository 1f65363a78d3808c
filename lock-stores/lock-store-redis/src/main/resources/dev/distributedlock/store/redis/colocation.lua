-- Tests whether keys are on the same server. With an argument, creates all keys on the server of the
-- first one. Without, deletes a key on its own server.
-- Returns 1, or 0 if the key to delete did not exist.
if not ARGV[1] then
	return redis.call('DEL', KEYS[1])
end
for i = 1, #KEYS do
	redis.call('SET', KEYS[i], '1', 'PX', ARGV[1])
end
return 1
