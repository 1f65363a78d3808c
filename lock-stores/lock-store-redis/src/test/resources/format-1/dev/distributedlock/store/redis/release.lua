-- Gives the script of the first release its arguments as they were then.
local trusted, key, place = string.match(ARGV[2], '^(%d)\n([^\n]*)\n(.*)$')
local ARGV = {ARGV[1], key, trusted, place}
-- include first-release
