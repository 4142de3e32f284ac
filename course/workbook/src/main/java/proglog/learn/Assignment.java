package proglog.learn;

import java.nio.file.Path;

/// What a reader is asked to write, and can have checked: a [Stage] or an [Exercise].
interface Assignment {

    /// Its code, which names its files and its stored progress: `3b`, `3.2`.
    String id();

    /// What the reader types: `power-cut`, `3.2`.
    default String shortName() {
        return id();
    }

    /// Its name in a sentence: `stage power-cut`, `task 3.2`.
    String name();

    Chapter chapter();

    /// Where the chapter's pages tell about it.
    Section section();

    /// Whether `result` is that of one of its tests.
    boolean isTestedBy(Result result);

    /// Whether `frame` is in code that the reader writes for it.
    boolean isReaders(Result.Frame frame);

    /// The file of its hints.
    default Path hints() {
        return chapter().folder().resolve("hints/" + id() + ".md");
    }
}
