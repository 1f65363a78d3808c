-- Gives the script of the first release its arguments as they were then.
local ARGV = {unpack(ARGV)}
table.insert(ARGV, 9, '')
-- include first-acquire
