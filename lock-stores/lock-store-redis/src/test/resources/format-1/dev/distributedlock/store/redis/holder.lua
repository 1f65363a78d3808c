local lock = KEYS[1]
local function time()
local time = redis.call('TIME')
return time[1] .. string.format('%06d', time[2])
end
local single, count, limits, limit, ends, front, seen = false, 0, {}, math.huge, math.huge, '', '0'
local function refuse(record)
local format = string.match(record, '\n(%d+)$')
error(format and 'LOCKFORMAT ' .. format .. ' is not known' or 'WRONGTYPE not a lock', 0)
end
local function parse(held)
local owner, first, last, since, told, instance =
string.match(held, '^([^\n]*)\n(%d+)\n(%d+)\n(%d+)\n([^\n]*)\n([^\n]*)\n1$')
if not owner then
refuse(held)
end
return owner, first, last, since, told, instance
end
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
local now = time()
look(redis.pcall('GET', lock), now)
if count == 0 then
return {}
end
if single then
local owner, first, last, since, told, instance = parse(single)
return {instance, first, now - since, redis.call('PTTL', lock), 0, 1}
end
local instance, first, since, left = oneOfThem(now)
return {instance, first, now - since, left, count - 1, limit}
