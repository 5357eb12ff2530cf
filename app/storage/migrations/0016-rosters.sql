-- What a roster knows of a student besides the number, and merged rows: see app/teach/courses/merging.py.

ALTER TABLE course_student ADD COLUMN email TEXT NOT NULL DEFAULT '';
ALTER TABLE course_student ADD COLUMN login TEXT NOT NULL DEFAULT '';
ALTER TABLE course_student ADD COLUMN canvas_id TEXT NOT NULL DEFAULT '';

CREATE TABLE course_merge (
    course TEXT NOT NULL,
    merged TEXT NOT NULL,        -- the row that is gone
    target TEXT NOT NULL,        -- the row into which it was merged
    number BIGINT NOT NULL,      -- of earlier merges in the course
    student TEXT NOT NULL,       -- the row that has the work of both now
    PRIMARY KEY (course, merged)
);
