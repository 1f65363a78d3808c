-- Takes and releases several locks, in the given order. A lock that fails does not affect the others.
-- KEYS: those of each lock. ARGV: for each of them the arguments of 'take' or of 'release'; only those of
-- 'release' begin with a grant, which ends with a line end.
-- Returns for each lock the answer of that script, or the text of an error.
-- include time
-- include copies
-- include gate
local function take(KEYS, ARGV)
	-- include take
end
local function release(KEYS, ARGV)
	-- include release
end
local answers, at = {}, 0
for i = 1, #KEYS, 4 do
	local own, action, count = {KEYS[i], KEYS[i + 1], KEYS[i + 2], KEYS[i + 3]}, take, 5
	if string.byte(ARGV[at + 1], -1) == 10 then
		action, count = release, 2
	end
	local done, answer = pcall(action, own, {ARGV[at + 1], ARGV[at + 2], ARGV[at + 3], ARGV[at + 4], ARGV[at + 5]})
	if not done then
		answer = type(answer) == 'table' and answer['err'] or tostring(answer)
	end
	answers[#answers + 1] = answer
	at = at + count
end
return answers
