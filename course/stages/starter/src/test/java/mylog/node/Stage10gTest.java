package mylog.node;

import proglog.course.node.FailoverChecks;

/// Stage container-test.
final class Stage10gTest extends FailoverChecks {

    @Override
    protected Class<?> main() {
        return Pod.class;
    }

    @Override
    protected Class<?> test() {
        return FailoverTest.class;
    }
}
