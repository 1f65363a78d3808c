-- Places in the queue, and messages to the instances that have them.
-- The score of a place is the time of its first attempt. A note records the time of the last
-- repeated attempt for each channel. Its name begins with '+' if this server counts a listener of that
-- channel, because it then does not replace the listener. Where listeners are counted, a channel without
-- one also gets a note for the first attempt: its instance is alive, but may be unable to subscribe, or
-- may still listen at an old master.
-- A note is valid for three seconds, as long as the notes exist. Old notes are removed when another
-- channel is added, and the note without a name records when that was last done. A note follows a
-- write that needs no memory, so that no instance is considered silent because Redis is out of memory.
-- A server that refuses writes must fail the attempt: it may be an old master, and the owner would wait
-- there while its successor grants the lock.
local function isSilent(channel, since, now)
	if now - since <= 3000000 then
		return false
	end
	local last = redis.pcall('HGET', notes, channel)
	return type(last) ~= 'table' and now - (last or 0) > 3000000
end
local function asked(channel, now)
	if redis.pcall('HSET', notes, channel, now) == 1 and isSilent('', '0', now) then
		local all = redis.pcall('HGETALL', notes)
		for i = 1, #all, 2 do
			if now - all[i + 1] > 3000000 then
				redis.pcall('HDEL', notes, all[i])
			end
		end
		redis.pcall('HSET', notes, '', now)
	end
	redis.pcall('PEXPIRE', notes, '3000')
end
local function enlist(place, now, channel, trusted)
	local added = redis.pcall('ZADD', queue, 'NX', now, place)
	local kept = redis.pcall('PEXPIRE', queue, '10000')
	if type(kept) == 'table' then
		redis.pcall('ZREM', queue, place)
		error(kept['err'], 0)
	elseif kept == 1 and trusted == '1' and (redis.pcall('PUBSUB', 'NUMSUB', channel)[2] or 0) > 0 then
		-- A note from before the subscription would keep the place after the instance has died.
		redis.pcall('HDEL', notes, channel)
		if added ~= 1 then
			asked('+' .. channel, now)
		end
	elseif kept == 1 and (trusted == '1' or added ~= 1) then
		asked(channel, now)
	end
end
local function publish(channel, message)
	if string.sub(channel, 1, 1) == '!' then
		redis.pcall('SPUBLISH', string.sub(channel, 2), message)
	else
		redis.pcall('PUBLISH', channel, message)
	end
end
