-- Keeps copies of what the volatile policies may evict, in keys that have no expiry.
-- The copies of a bucket are a hash. A copy has the lines: when it ends (µs), when it was written (µs), and
-- the record. An exclusive lock has one, under its name. For a shared lock, that one has no record, and each
-- holder has another under the name and the owner, as two lines.
-- Only an owner's own commands write its copy, so a grant from the queue has none until it is confirmed. An
-- instance that keeps no copies would leave one behind at its release.
-- Such an instance also grants an evicted lock. To restore the earlier grant afterwards would hide the second
-- holder from the first. The field without a name, the ledger, therefore has the lines: the counter as these
-- functions have last seen it, when somebody else has last changed it (µs), and when the next sweep is due (µs).
copies = {}
local ledgers = {}

local function lines(...)
	local numbers = {...}
	for i = 1, #numbers do
		numbers[i] = string.format('%.0f', numbers[i])
	end
	return table.concat(numbers, '\n')
end

local function written(ledger)
	return lines(ledger.issued, ledger.foreign, ledger.due)
end

-- Nobody deletes the copy of a lock that expires. A sweep reads all copies, so a large bucket has it less
-- often. It also runs on a full server, which these copies may have filled.
local function sweep(hash, ledger)
	local now, all, kept = tonumber(time()), redis.call('HGETALL', hash), 0
	for i = 1, #all, 2 do
		if all[i] == '' or tonumber(string.match(all[i + 1], '^%d+') or '0') <= now then
			redis.call('HDEL', hash, all[i])
		else
			kept = kept + 1
		end
	end
	ledger.due = now + 10000000 + kept * 5000
	redis.call('HSET', hash, '', written(ledger))
end

local function ledgerOf(lock)
	local hash = hashes[lock]
	if not ledgers[hash] then
		local issued, foreign, due = string.match(redis.call('HGET', hash, '') or '', '^(%d+)\n(%d+)\n(%d+)$')
		ledgers[hash] = {issued = tonumber(issued or '0'), foreign = tonumber(foreign or '0'),
			due = tonumber(due or time())}
		if due and tonumber(due) <= tonumber(time()) then
			sweep(hash, ledgers[hash])
		end
	end
	return ledgers[hash]
end

-- A token is at least the time of its grant.
local function noticeForeignGrants(ledger, counter)
	local issued = tonumber(counter or '')
	if issued and issued ~= ledger.issued and issued > ledger.foreign then
		ledger.foreign = math.min(issued, tonumber(time()))
	end
end

local function copyOf(record, lease)
	return lines(time() + lease * 1000) .. '\n' .. time() .. '\n' .. record
end

-- Returns the record of a copy that is still valid, and its remaining time in ms.
local function open(copy, ledger)
	local ends, since, record = string.match(copy, '^(%d+)\n(%d+)\n(.*)$')
	if ends and tonumber(ends) > tonumber(time()) and tonumber(since) >= ledger.foreign then
		return record, math.ceil((ends - time()) / 1000)
	end
end

local function restoreHolders(lock, ledger, left)
	local all, prefix, found = redis.call('HGETALL', hashes[lock]), lock .. '\n', false
	for i = 1, #all, 2 do
		local grant = string.sub(all[i], 1, #prefix) == prefix and open(all[i + 1], ledger)
		if grant then
			if not found then
				-- A first write that a full server accepts.
				redis.call('DEL', lock)
			end
			found = true
			redis.call('HSET', lock, string.sub(all[i], #prefix + 1), grant)
		end
	end
	if found then
		-- A summary that is due, so 'look' counts the holders. For the expiry, see 'lastAtLeast'.
		redis.call('HSET', lock, '', '1:1\n0\n\n0\n1')
		redis.call('PEXPIRE', lock, lines(math.max(left, 1000)))
	end
	return found and redis.pcall('GET', lock)
end

-- Restores a lock whose key is missing. Returns what GET returns afterwards.
function copies.restore(lock)
	local ledger, copy = ledgerOf(lock), redis.call('HGET', hashes[lock], lock)
	if not copy then
		return false
	end
	noticeForeignGrants(ledger, redis.call('GET', counters[lock]))
	local record, left = open(copy, ledger)
	if not record then
		return false
	elseif record == '' then
		return restoreHolders(lock, ledger, left)
	end
	-- A first write that a full server accepts.
	redis.call('DEL', lock)
	redis.call('SET', lock, record, 'PX', lines(left))
	return record
end

-- Follows each change of the counter. With the record of an exclusive grant, it also writes its copy.
function copies.count(lock, before, after, record, lease)
	local ledger = ledgerOf(lock)
	noticeForeignGrants(ledger, before)
	ledger.issued = tonumber(after)
	if record then
		redis.call('HSET', hashes[lock], '', written(ledger), lock, copyOf(record, lease))
	else
		redis.call('HSET', hashes[lock], '', written(ledger))
	end
end

-- Follows the deletion of a lock, or of one holder of a shared lock.
function copies.forget(lock, owner)
	redis.call('HDEL', hashes[lock], owner and lock .. '\n' .. owner or lock)
end

-- Follows each other change of an owner's grant. held, left: the replies to GET and PTTL, if they are known.
function copies.keep(lock, owner, held, left)
	held, left = held or redis.pcall('GET', lock), left or redis.call('PTTL', lock)
	if type(held) == 'string' then
		redis.call('HSET', hashes[lock], lock, copyOf(held, left))
	elseif held then
		local grant = redis.call('HGET', lock, owner)
		redis.call('HSET', hashes[lock], lock, copyOf('', left), lock .. '\n' .. owner,
			string.match(grant, '^%d+\n') .. time() .. '\n' .. grant)
	else
		copies.forget(lock)
	end
end

-- The copy of the gate has the lines: when it ends (µs), and the value.
function copies.keepGate(state, lease)
	redis.call('SET', gateCopy, lines(time() + lease * 1000) .. '\n' .. state)
end

function copies.gate()
	local ends, state = string.match(redis.call('GET', gateCopy) or '', '^(%d+)\n(.*)$')
	return ends and tonumber(ends) > tonumber(time()) and state
end
