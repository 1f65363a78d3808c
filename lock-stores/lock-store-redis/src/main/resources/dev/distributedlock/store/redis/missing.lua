-- The answer for a grant that is not held.
-- A master that was demoted may lack a grant that its successor has. It refuses only writes, so this
-- answer needs one.
local function notHeld(lock)
	local answer = redis.pcall('ZREM', lock, '')
	if type(answer) == 'table' and string.find(answer['err'], 'READONLY', 1, true) then
		error(answer['err'], 0)
	end
	return 0
end
