package proglog;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a method that readers of the course write themselves.
///
/// It is not in the class files, and has no effect on the program.
@Retention(RetentionPolicy.SOURCE)
@Target({ElementType.METHOD, ElementType.CONSTRUCTOR})
public @interface Task {

    /// The number of the task, such as `1.2`.
    String value();
}
