-- Releases a grant and grants the lock to the queue.
-- granted: the grant. waiting: what only a lock with a queue needs, as lines: whether the number of
-- listeners to a channel is reliable, as in 'acquire'; the lock's key, for messages; the owner's place
-- in the queue, or nothing if it is unknown.
-- Returns 1, or 0 if the grant was not held. A failed grant to the queue must not undo the release;
-- the waiting instances try again.
-- include time
-- include copies
-- include gate
local lock, queue, granted = KEYS[1], KEYS[3], ARGV[1]
local held = redis.pcall('GET', lock) or copies and copies.restore(lock)
local alone = type(held) == 'string' and string.sub(held, 1, #granted) == granted
if alone then
	redis.call('DEL', lock)
	if copies then
		copies.forget(lock)
	end
	if redis.call('EXISTS', queue) == 0 then
		return 1
	end
end
local counter, notes = KEYS[2], KEYS[4]
local trusted, key, place = string.match(ARGV[2], '^(%d)\n([^\n]*)\n(.*)$')
-- include holding
-- include state
-- include places
-- include reading
-- include sharing
-- include queueing
-- include missing
local now = time()
look(not alone and held, now)
local released = alone or letGo(granted)
if not released then
	leave(granted, place)
end
pcall(grantFirst, now, key, trusted, '')
return released and 1 or notHeld(lock)
