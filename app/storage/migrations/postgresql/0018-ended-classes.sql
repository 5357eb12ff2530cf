-- Classes that have ended are not in memory, so they are looked up here: see app/teach/classes/loaded.py.

-- The last deadline of its homework, if that has put off its deletion. 0: not known.
ALTER TABLE class ADD COLUMN due BIGINT NOT NULL DEFAULT 0;

CREATE INDEX class_code ON class (code);
CREATE INDEX class_room ON class (room);
CREATE INDEX class_running ON class (used) WHERE ended = 0;
