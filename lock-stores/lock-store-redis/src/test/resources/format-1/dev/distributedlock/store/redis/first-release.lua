local lock, counter, queue, notes = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
local granted, key, trusted, place = unpack(ARGV)
local held = redis.pcall('GET', lock)
local alone = type(held) == 'string' and string.sub(held, 1, #granted) == granted
if alone then
redis.call('DEL', lock)
if redis.call('EXISTS', queue) == 0 then
return 1
end
end
local function time()
local time = redis.call('TIME')
return time[1] .. string.format('%06d', time[2])
end
local function take(tokens, now, floor)
local given = tonumber(redis.call('GET', counter)) or 0
local first = given < tonumber(now) and now or string.format('%.0f', given + 1)
if floor and tonumber(first) < tonumber(floor) then
first = floor
end
local last = string.format('%.0f', first + tokens - 1)
redis.call('SET', counter, last)
return first, last
end
local function hold(owner, tokens, now, told, instance, lease, floor)
local first, last = take(tokens, now, floor)
local held = owner .. '\n' .. first .. '\n' .. last .. '\n' .. now .. '\n' .. told .. '\n' .. instance .. '\n1'
redis.call('SET', lock, held, 'PX', lease)
return first, last, held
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
elseif kept == 1 and added ~= 1 and trusted ~= '1' then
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
local function admits(maxHolders)
return count < math.min(limit, tonumber(maxHolders))
end
local function lastAtLeast(lease)
if redis.call('PTTL', lock) < tonumber(lease) then
redis.call('PEXPIRE', lock, lease)
end
end
local function grant(owner, tokens, now, told, instance, lease, maxHolders, floor)
if maxHolders == '1' then
local first, last, held = hold(owner, tokens, now, told, instance, lease, floor)
single, count, limit = held, 1, 1
return first, last
end
local first, last = take(tokens, now, floor)
local over = now + lease * 1000
ends = math.min(ends, over)
counted(1, maxHolders)
redis.call('HSET', lock, owner, table.concat({string.format('%.0f', over), first, last, now, maxHolders,
instance}, '\n'), '', summary())
lastAtLeast(lease)
return first, last
end
local function grantOf(owner)
return count > 0 and not single and redis.call('HGET', lock, owner)
end
local function prolong(owner, grant, now, lease)
local over, first, last, rest = string.match(grant, '^(%d+)\n(%d+)\n(%d+)(\n.*)$')
over = math.max(over, now + lease * 1000)
redis.call('HDEL', lock, owner)
redis.call('HSET', lock, owner, string.format('%.0f', over) .. '\n' .. first .. '\n' .. last .. rest)
lastAtLeast(lease)
return first, last
end
local function letGo(grant)
local owner, token = string.match(grant, '^([^\n]*)\n(%d*)')
local mine = grantOf(owner)
local first, its = string.match(mine or '', '^%d+\n(%d+)\n%d+\n%d+\n(%d+)\n')
if not first or token ~= '' and token ~= first then
return false
end
redis.call('HDEL', lock, owner)
counted(-1, its)
settle()
return true
end
local function leave(grant, known)
if known ~= '' then
redis.call('ZREM', queue, known)
return
end
local owner = string.match(grant, '^[^\n]*\n')
for i, place in ipairs(redis.call('ZRANGE', queue, '0', '-1')) do
if string.sub(place, 1, #owner) == owner then
redis.call('ZREM', queue, place)
end
end
end
local function isGone(owner, asking, now)
if owner == front and owner ~= asking then
return now - seen > 10000000
end
front, seen = owner, now
redis.pcall('HSET', lock, '', summary())
return false
end
local function hasDied(channel, since, now, trusted)
if trusted ~= '1' then
return isSilent(channel, since, now)
end
return redis.pcall('PUBSUB', 'NUMSUB', channel)[2] == 0
end
local function grantFirst(now, key, trusted, asking)
local granted = 0
while not single and granted < 500 do
local free = count == 0
local place, since = unpack(free and redis.call('ZPOPMIN', queue)
or redis.call('ZRANGE', queue, '0', '0', 'WITHSCORES'))
if not place then
return
end
local owner, channel, lease, tokens, told, maxHolders, instance = string.match(place,
'^([^\n]*)\n([^\n]*)\n(%d+)\n(%d+)\n(%d)\n(%d+)\n(.*)$')
local gone = not owner or hasDied(channel, since, now, trusted)
local may = not gone and admits(maxHolders)
if not gone and not may and not isGone(owner, asking, now) then
return
end
if not free then
redis.call('ZREM', queue, place)
end
if may then
granted = granted + 1
lease = string.format('%d', math.min(tonumber(lease), 3000))
local first, last = grant(owner, tokens, now, told == '1' and channel or '', instance, lease,
maxHolders)
local contested = redis.call('EXISTS', queue)
publish(channel, table.concat({owner, first, last, lease, contested, key}, '\n'))
end
end
end
local now = time()
look(not alone and held, now)
local released = alone or letGo(granted)
if not released then
leave(granted, place)
end
pcall(grantFirst, now, key, trusted, '')
return released and 1 or 0
