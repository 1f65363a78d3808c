-- Returns the server's time in µs as text, because a number that Redis has to format costs more
-- than most commands. It is the same for the whole script.
local moment
local function time()
	if not moment then
		local time = redis.call('TIME')
		moment = time[1] .. (#time[2] == 6 and time[2] or string.format('%06d', time[2]))
	end
	return moment
end
