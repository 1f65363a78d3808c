-- The answer for a grant that is not held.
-- An old master may lack a grant that its successor has. It refuses only writes, so this answer needs
-- one.
local function notHeld(lock)
	local answer = redis.pcall('ZREM', lock, '')
	if type(answer) == 'table' and not string.find(answer['err'], 'WRONGTYPE', 1, true) then
		error(answer['err'], 0)
	end
	return 0
end
