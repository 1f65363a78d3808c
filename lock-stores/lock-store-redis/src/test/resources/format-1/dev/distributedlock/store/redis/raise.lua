local lock, counter = KEYS[1], KEYS[2]
local owner, token = unpack(ARGV)
local function time()
local time = redis.call('TIME')
return time[1] .. string.format('%06d', time[2])
end
local held = redis.pcall('GET', lock)
local mine
if type(held) == 'table' then
local ends = string.match(redis.call('HGET', lock, owner) or '', '^(%d+)')
mine = ends and tonumber(ends) > tonumber(time())
else
mine = held and string.sub(held, 1, #owner + 1) == owner .. '\n'
end
if not mine then
return 0
end
if (tonumber(redis.call('GET', counter)) or 0) < tonumber(token) then
redis.call('SET', counter, token)
end
return 1
