-- The holders of the lock: either 'single', the record of an exclusive owner, or the number of
-- owners ('count') for each limit ('limits'), the smallest of these limits ('limit'), and a time
-- before which none of their leases ends ('ends').
local single, count, limits, limit, ends, front, seen = false, 0, {}, math.huge, math.huge, '', '0'
local function refuse(record)
	local format = string.match(record, '\n(%d+)$')
	error(format and 'LOCKFORMAT ' .. format .. ' is not known' or 'WRONGTYPE not a lock', 0)
end
local function parse(held)
	local owner, first, last, since, instance =
		string.match(held, '^([^\n]*)\n(%d+)\n(%d+)\n(%d+)\n[^\n]*\n([^\n]*)\n1$')
	if not owner then
		refuse(held)
	end
	return owner, first, last, since, instance
end
