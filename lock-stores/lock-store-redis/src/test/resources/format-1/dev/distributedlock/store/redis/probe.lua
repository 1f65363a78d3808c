local probe, wanted = KEYS[1], ARGV[1]
redis.call('SET', probe, '1', 'PX', '1000')
redis.call('PEXPIRE', probe, '1000')
redis.call('DEL', probe)
redis.call('ZADD', probe, 'NX', '1', 'probe')
redis.call('PEXPIRE', probe, '1000')
redis.call('ZPOPMIN', probe)
local facts = {}
if wanted == '1' then
for i, section in ipairs({'server', 'replication', 'memory'}) do
local text = redis.pcall('INFO', section)
if type(text) == 'string' then
facts[#facts + 1] = text
end
end
end
return facts
