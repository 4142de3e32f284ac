package proglog.discovery;

import java.util.random.RandomGenerator;

/// 93 random bits that a node draws at each start. Other nodes tell a restarted node from the old
/// one by it. Immutable.
///
/// A node that drew its former id would keep its old address among the members, and two nodes with
/// one id would each take the other for itself.
record StartId(int first, int second, int third) {

    private static final int NO_THIRD = 1; // what a node of an earlier version has there

    static StartId random(RandomGenerator random) {
        return new StartId(
                random.nextInt(Integer.MAX_VALUE),
                random.nextInt(Integer.MAX_VALUE),
                random.nextInt(Integer.MAX_VALUE));
    }

    @Override
    public String toString() {
        return first + "." + second + (third == NO_THIRD ? "" : "." + third);
    }
}
