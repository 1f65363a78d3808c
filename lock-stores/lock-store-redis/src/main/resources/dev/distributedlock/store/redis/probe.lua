-- Checks that locks can be granted, by granting and releasing one.
-- Runs the scripts themselves, on keys of its own, so that everything that would prevent a grant (a
-- replica, full memory, a missing command or permission, too few replicas) makes the probe fail.
-- wanted: '1' to request facts about the server.
-- Returns the texts of INFO that the user may read.
-- include time
-- include copies
-- include gate
local queue, wanted = KEYS[3], ARGV[1]
local function take(KEYS, ARGV)
	-- include take
end
local function release(KEYS, ARGV)
	-- include release
end
-- Never called. A proxy may reject a script because of its text, and must then reject this one too.
-- 'heartbeat' is left out, because locks work without recovery.
local function others()
	do
		-- include many
	end
	do
		-- include renew
	end
	do
		-- include shorten
	end
	do
		-- include raise
	end
	do
		-- include reclaim
	end
	do
		-- include holder
	end
	do
		-- include describe
	end
	do
		-- include revoke
	end
	do
		-- include colocation
	end
	do
		-- include mark
	end
	do
		-- include policy
	end
	do
		-- include copied
	end
end
local facts = {}
if wanted == '1' then
	for i, section in ipairs({'server', 'replication', 'memory'}) do
		local text = redis.pcall('INFO', section)
		if type(text) == 'string' then
			facts[#facts + 1] = text
		end
	end
end
-- Before version 5, a script may not write after it has read the time. Some compatible servers report such a
-- version, and allow it.
local version = string.match(facts[1] or '', 'redis_version:([0-4]%.[%d.]+)')
if version then
	redis.pcall('TIME')
	local written = redis.pcall('SET', KEYS[2], '1', 'PX', '1000')
	if type(written) == 'table' and written.err then
		return redis.error_reply('LOCKVERSION the server is Redis ' .. version)
	end
end
-- Redis checks for free memory only at the first write. The scripts do without a place in the queue if
-- the other commands fail.
redis.call('SET', KEYS[2], '1', 'PX', '1000')
redis.call('PEXPIRE', queue, '1000')
-- The scripts take a failed GET for a lock with several holders, which would hide the server's error.
redis.call('GET', KEYS[2])
-- A free lock needs other commands than one with a queue.
take(KEYS, {'free', '1000', '1', '\n\n1', '\n0\nprobe'})
redis.call('PEXPIRE', KEYS[2], '1000')
release(KEYS, {'free\n', '0\nprobe\n'})
redis.call('ZADD', queue, 'NX', '1', 'probe')
redis.call('PEXPIRE', queue, '1000')
redis.call('ZREM', queue, 'none')
take(KEYS, {'probe', '1000', '1', '\n\n1', '\n0\nprobe'})
redis.call('PEXPIRE', KEYS[2], '1000')
take(KEYS, {'other', '1000', '1', '\n\n1', '\n0\nprobe'})
release(KEYS, {'probe\n', '0\nprobe\n'})
redis.call('DEL', KEYS[2])
-- The commands of shared locks and permits. The first HDEL proves that the field can be removed again.
redis.call('HGET', KEYS[4], 'probe')
redis.call('HGETALL', KEYS[4])
redis.call('HDEL', KEYS[4], 'probe')
redis.call('HSET', KEYS[4], 'probe', '1')
redis.call('HDEL', KEYS[4], 'probe')
return facts
