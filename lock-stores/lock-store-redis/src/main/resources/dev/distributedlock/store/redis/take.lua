-- Acquires an exclusive lock, which is usually free. Most of the time of such a script goes into its
-- arguments, its calls and the parts of its result, so there are few of them.
-- tokens: the number of tokens. mark: the end of the record (an empty line;
-- instance; format). waiting: the channel of the waiting instance, or nothing; whether the number of
-- listeners is reliable; the lock's key. Each is a line. The rest is as in 'acquire'.
-- Returns the first token, as a number, if the lock was free and has no queue, otherwise the same as
-- 'acquire'.
-- include time
-- include copies
-- include gate
local lock, counter, queue = KEYS[1], KEYS[2], KEYS[3]
local owner, lease, tokens, mark, waiting = ARGV[1], ARGV[2], ARGV[3], ARGV[4], ARGV[5]
if recovering then
	error('RECOVERING locks', 0)
end
if redis.call('EXISTS', lock, queue) == 0 and not (copies and copies.restore(lock)) then
	local now = time()
	local first, last = now, string.format('%.0f', now + tokens - 1)
	-- The first write, because Redis checks for free memory only there.
	local given = redis.call('GETSET', counter, last)
	if not given then
		-- The server may have lost its data. A fraction that is too small to count identifies the lock, so
		-- that the few locks of a starting instance do not make 'reclaim' doubt all others.
		redis.call('SET', counter, last .. '.0' .. tonumber(string.sub(redis.sha1hex(lock), 1, 7), 16))
	elseif #given ~= #now or given >= now then
		-- Another grant in the same moment, or a clock that was set back. See 'issued'.
		given = tonumber(given)
		if given and given >= tonumber(now) and given < 9007199254740992 then
			first, last = string.format('%.0f', given + 1), string.format('%.0f', given + tokens)
			redis.call('SET', counter, last)
		end
	end
	local record = owner .. '\n' .. first .. '\n' .. last .. '\n' .. now .. '\n' .. mark
	redis.call('SET', lock, record, 'PX', lease)
	if copies then
		copies.count(lock, given, last, record, lease)
	end
	return first + 0
end
local instance = string.match(mark, '^\n([^\n]*)')
local channel, trusted, key = string.match(waiting, '^([^\n]*)\n(%d)\n(.*)$')
local ARGV = {owner, lease, instance, channel, tokens, key, trusted, '', '1', '0'}
-- include acquire
