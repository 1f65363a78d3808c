-- Revokes a grant of any owner, tells the owner, and grants the lock to the queue.
-- token: one of the tokens of the grant. key: the lock's key, for messages. trusted: whether the
-- number of listeners to a channel is reliable, as in 'acquire'.
-- Returns 1, or 0 if no holder has a grant with that token.
-- include time
-- include copies
-- include gate
local lock, counter, queue, notes = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
local token, key, trusted = tonumber(ARGV[1]), ARGV[2], ARGV[3]
-- include holding
-- include state
-- include places
-- include reading
-- include sharing
-- include queueing
-- include missing
-- No record contains the owner's channel, so all channels that this server knows get the message.
local function tell(owner)
	local message = '-' .. owner .. '\n' .. key
	local bucket = string.gsub(string.sub(counter, 1, -7), '[%[%]*?\\]', '?')
	local all = string.gsub(bucket, ':{b%d%d}$', '')
	for i, channel in ipairs(redis.pcall('PUBSUB', 'CHANNELS', all .. ':grants:*')) do
		publish(channel, message)
	end
	for i, channel in ipairs(redis.pcall('PUBSUB', 'SHARDCHANNELS', bucket .. ':grants:*')) do
		publish('!' .. channel, message)
	end
end
local function isOf(first, last)
	return tonumber(first) <= token and token <= tonumber(last)
end
local now = time()
local held = redis.pcall('GET', lock) or copies and copies.restore(lock)
local revoked = false
if type(held) == 'string' then
	local owner, first, last = parse(held)
	revoked = isOf(first, last)
	if revoked then
		redis.call('DEL', lock)
		if copies then
			copies.forget(lock)
		end
		held = false
		tell(owner)
	end
end
look(held, now)
if count > 0 and not single then
	local fields = redis.call('HGETALL', lock)
	for i = 1, #fields, 2 do
		local first, last = string.match(fields[i + 1], '^%d+\n(%d+)\n(%d+)\n%d+\n%d+\n')
		if fields[i] ~= '' and isOf(first, last) then
			revoked = letGo(fields[i] .. '\n')
			tell(fields[i])
		end
	end
end
pcall(grantFirst, now, key, trusted, '')
return revoked and 1 or notHeld(lock)
