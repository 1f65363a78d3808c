-- Writes a key that another client looks for, to prove that both use the same server and database.
-- KEYS[1]: the key.
-- ARGV[1]: its lifetime (ms).
-- Returns its name, as the server has received it.
redis.call('SET', KEYS[1], '1', 'PX', ARGV[1])
return {KEYS[1]}
