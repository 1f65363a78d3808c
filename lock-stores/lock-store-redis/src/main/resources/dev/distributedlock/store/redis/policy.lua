-- Looks up the eviction policy on the server of a key.
-- Returns the text of INFO, if the user may read it.
local text = redis.pcall('INFO', 'memory')
return {type(text) == 'string' and text or nil}
