-- Reads the holders. Owners whose lease has ended are removed once 'ends' has passed.
local function counted(change, ofLimit)
	limits[ofLimit] = (limits[ofLimit] or 0) + change
	count, limit = 0, math.huge
	for one, holders in pairs(limits) do
		if holders > 0 then
			count, limit = count + holders, math.min(limit, tonumber(one))
		end
	end
end
local function summary()
	local parts = {}
	for one, holders in pairs(limits) do
		if holders > 0 then
			parts[#parts + 1] = one .. ':' .. holders
		end
	end
	return table.concat(parts, ',') .. string.format('\n%.0f\n', ends) .. front .. '\n' .. seen .. '\n1'
end
local function settle()
	if count > 0 then
		redis.pcall('HSET', lock, '', summary())
	else
		redis.call('DEL', lock)
		if copies then
			copies.forget(lock)
		end
		ends, front = math.huge, ''
	end
end
local function look(held, now)
	if type(held) == 'string' then
		single, count, limit = held, 1, 1
	elseif held then
		local text, holders = redis.call('HGET', lock, '') or ''
		holders, ends, front, seen = string.match(text, '^([%d:,]+)\n(%d+)\n([^\n]*)\n(%d+)\n1$')
		if not holders then
			refuse(text)
		end
		for one, number in string.gmatch(holders, '(%d+):(%d+)') do
			counted(tonumber(number), one)
		end
		ends = tonumber(ends)
		if ends <= tonumber(now) then
			-- Counts again: Redis may have dropped the field of a lease that had ended when it was set.
			ends, count, limits, limit = math.huge, 0, {}, math.huge
			local fields = redis.call('HGETALL', lock)
			for i = 1, #fields, 2 do
				if fields[i] ~= '' then
					local over, its = string.match(fields[i + 1], '^(%d+)\n%d+\n%d+\n%d+\n(%d+)\n')
					if tonumber(over) <= tonumber(now) then
						redis.call('HDEL', lock, fields[i])
					else
						counted(1, its)
						ends = math.min(ends, over)
					end
				end
			end
			settle()
		end
	end
end
local function oneOfThem(now)
	local fields = redis.pcall('HRANDFIELD', lock, '2', 'WITHVALUES')
	if fields['err'] then
		fields = redis.call('HGETALL', lock)
	end
	local found = fields[1] ~= '' and fields[2] or fields[4]
	local over, first, last, since, its, instance =
		string.match(found, '^(%d+)\n(%d+)\n(%d+)\n(%d+)\n(%d+)\n(.*)$')
	return instance, first, since, math.floor((over - now) / 1000)
end
