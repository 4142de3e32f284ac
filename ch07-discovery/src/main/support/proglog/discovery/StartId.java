package proglog.discovery;

import java.util.random.RandomGenerator;

/// A random number that a node draws at each start. Other nodes tell a restarted node from the old
/// one by it. Immutable.
record StartId(int first, int second) {

    static StartId random(RandomGenerator random) {
        return new StartId(random.nextInt(Integer.MAX_VALUE), random.nextInt(Integer.MAX_VALUE));
    }

    @Override
    public String toString() {
        return first + "." + second;
    }
}
