package proglog.course.storage;

import proglog.course.disk.PowerCut;
import proglog.course.disk.SimulatedDisk;

/// A disk that no process uses, and how it came to be so. Nobody changes either.
record Moment(SimulatedDisk disk, History history) {

    /// The moment after the process is killed.
    Moment killed() {
        return then(
                disk, "The process is killed. The operating system still has what was written.");
    }

    Moment after(PowerCut cut) {
        return then(disk.after(cut), cut.describe(disk));
    }

    /// The moment after `event`, which has led to the `next` disk.
    Moment then(SimulatedDisk next, String event) {
        History longer = history.copy();
        longer.say(event);
        return new Moment(next, longer);
    }
}
