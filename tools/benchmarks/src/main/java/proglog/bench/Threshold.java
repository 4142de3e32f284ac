package proglog.bench;

/// The target of a figure.
///
/// @param relation whether the figure must be at least or at most the bound
/// @param bound in the figure's unit
record Threshold(Relation relation, double bound) {

    enum Relation {
        AT_LEAST,
        AT_MOST,
        /// No target: the figure is only informative.
        ANY
    }

    static Threshold atLeast(double bound) {
        return new Threshold(Relation.AT_LEAST, bound);
    }

    static Threshold atMost(double bound) {
        return new Threshold(Relation.AT_MOST, bound);
    }

    static Threshold none() {
        return new Threshold(Relation.ANY, 0);
    }

    boolean isMetBy(double value) {
        return switch (relation) {
            case AT_LEAST -> value >= bound;
            case AT_MOST -> value <= bound;
            case ANY -> true;
        };
    }

    @Override
    public String toString() {
        return switch (relation) {
            case AT_LEAST -> "≥ " + Numbers.show(bound);
            case AT_MOST -> "≤ " + Numbers.show(bound);
            case ANY -> "–";
        };
    }
}
