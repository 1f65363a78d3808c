local function time()
local time = redis.call('TIME')
return time[1] .. string.format('%06d', time[2])
end
local function renew(lock, grant, lease)
local held = redis.pcall('GET', lock)
local owner, token, mine
if type(held) == 'table' then
owner, token = string.match(grant, '^([^\n]*)\n(%d*)')
mine = redis.call('HGET', lock, owner)
end
if mine then
local now = tonumber(time())
local ends, rest, first = string.match(mine, '^(%d+)(\n(%d+)\n.*)$')
if tonumber(ends) <= now or token ~= '' and token ~= first then
return 0
end
if tonumber(ends) < now + lease * 1000 then
redis.call('HDEL', lock, owner)
redis.call('HSET', lock, owner, string.format('%.0f', now + lease * 1000) .. rest)
end
elseif type(held) == 'table' and not redis.call('HGET', lock, '') then
error('WRONGTYPE not a lock', 0)
elseif type(held) ~= 'string' or string.sub(held, 1, #grant) ~= grant then
return 0
end
if redis.call('PTTL', lock) < tonumber(lease) then
redis.call('PEXPIRE', lock, lease)
end
return 1
end
local answers = {}
for i = 1, #KEYS do
local done, answer = pcall(renew, KEYS[i], ARGV[2 * i - 1], ARGV[2 * i])
if not done then
answer = type(answer) == 'table' and answer['err'] or tostring(answer)
end
answers[i] = answer
end
return answers
