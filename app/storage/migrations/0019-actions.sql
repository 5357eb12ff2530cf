-- A branch records its actions, whose copy it is, and the marks that wait: see app/rooms/actions.py.

CREATE TABLE actions (
  room TEXT NOT NULL,
  branch TEXT NOT NULL,
  number INTEGER NOT NULL,       -- orders a branch's actions
  data TEXT NOT NULL,            -- JSON
  PRIMARY KEY (room, branch, number)
) WITHOUT ROWID;

ALTER TABLE branches ADD COLUMN control TEXT;  -- JSON. NULL: an earlier format has stored the branch
