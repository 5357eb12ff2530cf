-- A class can go to its live cluster, which is a new kind of fact.
-- No table changes. An older version cannot read these rows, and this number makes it refuse the database.

SELECT 1;
