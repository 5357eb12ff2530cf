-- A course's weeks, and marks from elsewhere: see app/teach/courses/weeks.py and outside_marks.py.

CREATE TABLE course_term (
    course TEXT PRIMARY KEY,
    term TEXT NOT NULL           -- JSON: {first_day, zone, ahead, weeks: [{id, title, plan, holiday}], revision}
);

ALTER TABLE course_assignment ADD COLUMN opens BIGINT NOT NULL DEFAULT 0;  -- 0: it has always been open
ALTER TABLE course_assignment ADD COLUMN week TEXT NOT NULL DEFAULT '';    -- '': it belongs to no week
ALTER TABLE class ADD COLUMN week TEXT NOT NULL DEFAULT '';

CREATE TABLE course_column (
    course TEXT NOT NULL,
    id TEXT NOT NULL,
    title TEXT NOT NULL,
    maximum BIGINT NOT NULL,     -- in hundredths of a point
    added BIGINT NOT NULL,
    PRIMARY KEY (course, id)
);

CREATE TABLE course_mark (
    course TEXT NOT NULL,
    student TEXT NOT NULL,
    column_id TEXT NOT NULL,
    points BIGINT NOT NULL,      -- in hundredths
    PRIMARY KEY (course, student, column_id)
);
