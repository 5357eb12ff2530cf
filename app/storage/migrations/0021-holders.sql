-- From which network something was stored, for its share of the server's limits: see app/rooms/quotas.py.
CREATE TABLE holding (
    kind TEXT NOT NULL,          -- the table of what was stored
    id TEXT NOT NULL,            -- in that table
    holder TEXT NOT NULL,        -- a short keyed hash of the address
    PRIMARY KEY (kind, id)
);
CREATE INDEX holding_holder ON holding (kind, holder);
