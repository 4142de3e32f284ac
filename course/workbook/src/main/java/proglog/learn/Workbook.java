package proglog.learn;

import java.time.InstantSource;

/// A reader's copy of the course, and what is remembered of the reader. For one thread only.
record Workbook(Course course, InstantSource clock) {

    Progress progress() {
        return new Progress(course.memory());
    }
}
