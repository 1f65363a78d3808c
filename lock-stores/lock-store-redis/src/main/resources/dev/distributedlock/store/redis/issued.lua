-- Returns the last token that was issued, or nothing. Numbers from 2^53 on (also 'inf') are not exact,
-- so tokens could not rise from there. No clock reaches them before the year 2255: somebody else has
-- written such a counter, and the next grant replaces it.
local function issued()
	local last = tonumber(redis.call('GET', counter))
	return last and last < 9007199254740992 and last
end
