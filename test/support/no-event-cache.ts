// Tests, and the commands that they start, share no cached events and leave none in the developer's home. A test of the cache names a folder.
process.env.NEXUS_EVENT_CACHE = 'off'
