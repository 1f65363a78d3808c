-- Exclusive grants.
-- include issued
-- The counter is the first write of a grant, because Redis checks for free memory only at the first
-- write of a script.
local function take(tokens, now, floor)
	local given = issued() or 0
	local first = given < tonumber(now) and now or string.format('%.0f', given + 1)
	if floor and tonumber(first) < tonumber(floor) then
		first = floor
	end
	local last = string.format('%.0f', first + tokens - 1)
	redis.call('SET', counter, last)
	if copies then
		copies.count(lock, given, last)
	end
	return first, last
end
local function hold(owner, tokens, now, instance, lease, floor)
	local first, last = take(tokens, now, floor)
	local held = owner .. '\n' .. first .. '\n' .. last .. '\n' .. now .. '\n\n' .. instance .. '\n1'
	redis.call('SET', lock, held, 'PX', lease)
	return first, last, held
end
