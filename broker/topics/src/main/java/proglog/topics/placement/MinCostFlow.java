package proglog.topics.placement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/// A flow of minimum cost to one sink, by successive shortest paths: each unit takes the cheapest
/// path, on which it may reroute earlier units. Not thread-safe.
///
/// Dijkstra's algorithm finds the paths. Rerouting has a negative cost, so each vertex has a
/// potential that keeps the costs which the algorithm sees from being negative.
final class MinCostFlow {

    private final Map<List<String>, Vertex> vertices = new HashMap<>();
    private final Vertex sink = new Vertex();
    private int search; // counts the searches for a path

    static final class Vertex {
        private final List<Edge> edges = new ArrayList<>(); // in both directions
        private long potential;
        private int search; // the last that has reached it, and has set the fields below
        private long distance;
        private @Nullable Edge via;
    }

    static final class Edge {
        private final Vertex from;
        private final Vertex to;
        private final int capacity;
        private final IntToLongFunction cost;
        private int units;

        private Edge(Vertex from, Vertex to, int capacity, IntToLongFunction cost) {
            this.from = from;
            this.to = to;
            this.capacity = capacity;
            this.cost = cost;
        }

        boolean isUsed() {
            return units > 0;
        }
    }

    private record Reached(Vertex vertex, long distance) implements Comparable<Reached> {
        @Override
        public int compareTo(Reached other) {
            return Long.compare(distance, other.distance);
        }
    }

    Vertex sink() {
        return sink;
    }

    /// The vertex of this name. A new vertex gets an edge to `next`, as by [#connect].
    Vertex vertex(List<String> name, Vertex next, int capacity, IntToLongFunction cost) {
        return vertices.computeIfAbsent(
                name, _ -> connect(new Vertex(), next, capacity, cost).from);
    }

    /// Adds an edge. All edges must be added before the first unit is sent.
    ///
    /// @param cost of one more unit, by the number of units on the edge. It is not negative, and
    ///   does not fall
    Edge connect(Vertex from, Vertex to, int capacity, IntToLongFunction cost) {
        Edge edge = new Edge(from, to, capacity, cost);
        from.edges.add(edge);
        to.edges.add(edge);
        return edge;
    }

    /// Sends one more unit from `source` to the sink, to which there must be a path.
    void send(Vertex source) {
        search++;
        PriorityQueue<Reached> queue = new PriorityQueue<>();
        List<Vertex> settled = new ArrayList<>();
        source.search = search;
        source.distance = 0;
        for (Reached at = new Reached(source, 0); !at.vertex().equals(sink); at = queue.remove()) {
            if (at.distance() == at.vertex().distance) {
                settled.add(at.vertex());
                extend(at.vertex(), queue);
            }
        }
        settled.forEach(vertex -> vertex.potential += vertex.distance - sink.distance);
        for (Vertex at = sink; !at.equals(source); ) {
            Edge edge = Objects.requireNonNull(at.via);
            boolean isForward = edge.to.equals(at);
            edge.units += isForward ? 1 : -1;
            at = isForward ? edge.from : edge.to;
        }
    }

    private void extend(Vertex at, PriorityQueue<Reached> queue) {
        for (Edge edge : at.edges) {
            boolean isForward = edge.from.equals(at);
            if (edge.units != (isForward ? edge.capacity : 0)) {
                Vertex next = isForward ? edge.to : edge.from;
                long cost =
                        isForward
                                ? edge.cost.applyAsLong(edge.units)
                                : -edge.cost.applyAsLong(edge.units - 1);
                long distance = at.distance + cost + at.potential - next.potential;
                if (next.search != search || distance < next.distance) {
                    next.search = search;
                    next.distance = distance;
                    next.via = edge;
                    queue.add(new Reached(next, distance));
                }
            }
        }
    }
}
